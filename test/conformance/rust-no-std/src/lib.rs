//! A guest without the standard library or an allocator. It runs the commands that return text, with the functions
//! that fill a buffer, and responds with the text's length.

#![no_std]

use ticketing_sdk::{export_rule, kv, moderation, Field, Form, Item, Match, Verdict};

fn evaluate(item: &Item) -> Verdict {
    let buffer = &mut [0; 16];
    let length = match item.title() {
        "everything" => return Verdict::reject("why").score(1234).severity(56).code(78).label("first").label("second"),
        "trap" => panic!("as ordered: {}", item.text()),
        "whole" => item.read_into(Field::Text, buffer).map(<[u8]>::len),
        "match_all" => Ok(item.find_all_into(0, Field::Text, &mut [Match::default(); 2])),
        "folded" => item.normalized_into(Form::Folded, Field::Text, buffer).map(str::len),
        "kv_put" => kv::put("key", item.text(), None).map(|()| 0),
        "kv_get" => kv::get_into("key", buffer).map(<[u8]>::len),
        "condition" => moderation::condition_into(0, buffer).map(|entry| entry.map_or(0, str::len)),
        "rule_text" => moderation::rule_text_into(0, buffer).map(str::len),
        _ => return Verdict::fail(99),
    };
    Verdict::none().code(length.map_or_else(|error| error as u32, |length| length as u32))
}

export_rule!(fn evaluate);
