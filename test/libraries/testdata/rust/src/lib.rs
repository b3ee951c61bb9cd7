use regex::Regex;
use ticketing_sdk::{export_rule, Item, Json, Rule, Text, Verdict};

struct Links(Regex);

impl Rule for Links {
    fn new(_: Json) -> Result<Self, Text> {
        Ok(Links(Regex::new(r"(?i)\bhttps?://([^\s/]+)").unwrap()))
    }

    fn evaluate(&self, item: &Item) -> Verdict {
        match self.0.captures_iter(item.text()).last() {
            Some(link) => Verdict::flag(link[1].to_string()),
            None => Verdict::none(),
        }
    }
}

export_rule!(Links);
