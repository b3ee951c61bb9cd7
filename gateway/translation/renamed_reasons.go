package translation

// renamedReasons maps reasons that earlier releases stored to their current wording, which the catalogs translate.
var renamedReasons = map[string]string{
	"It was part of a raid: several new accounts posted similar content within a short time.": "It was part of a " +
		"spam wave: several new accounts posted similar content within a short time.",
	"It is now reviewed as part of a raid.":                "It is now reviewed as part of a spam wave.",
	"The rule was recalled, so the content was published.": "The content was restored after a faulty rule.",
	"The recall was undone.":                               "The restore was undone.",
	"A second review found that this content should be removed.": "A spot check found that this content should be " +
		"removed.",
	"A second review found that this content should be published. Keeping it publishes it.": "A spot check found " +
		"that this content should be published. Keeping it publishes it.",
}
