use ticketing_sdk::{export_rule, Field, Item, Json, Rule, Text, Verdict};

struct Sample {
    known_after: u64,
}

fn is_shouting(text: &str) -> bool {
    let (mut upper, mut lower) = (0, 0);
    for byte in text.bytes() {
        upper += u32::from(byte.is_ascii_uppercase());
        lower += u32::from(byte.is_ascii_lowercase());
    }
    upper >= 20 && upper > lower
}

impl Rule for Sample {
    fn new(config: Json) -> Result<Self, Text> {
        Ok(Sample { known_after: config.get("known_after").and_then(Json::as_u64).unwrap_or(0) })
    }

    fn evaluate(&self, item: &Item) -> Verdict {
        if item.find(0, Field::Text).is_none() && item.find(0, Field::Title).is_none() {
            return if is_shouting(item.text()) { Verdict::flag("shouting-0") } else { Verdict::none() };
        }
        if item.number(Field::Approved).unwrap_or(0) >= self.known_after {
            return Verdict::flag("needs-review");
        }
        Verdict::hold("A moderator will review this.").label("needs-review")
    }
}

export_rule!(Sample);
