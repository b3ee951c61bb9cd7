package matrixevents

import "strings"

const (
	insult    = "You are a pathetic idiot."
	advert    = "Check out my channel https://example.com and subscribe!"
	permalink = "https://matrix.to/#/!OGEhHVWSdvArJzumhm:matrix.org/$Rqnc-F-dvnEYJTyHq_iKxU2bZ1CI92-kuZq3a5lr5Zg" +
		"?via=matrix.org&via=example.com"
)

// Ordinary returns events that a new sender can send with the chat preset. Some refer to the event with the given ID.
func Ordinary(earlier string) map[string]Event {
	const page = "https://example.com/schedule"
	const whatsApp, geo = "WhatsApp Image 2026-06-11 at 10.15.02.jpeg", "geo:51.5008,-0.1247;u=35"
	escaped := strings.ReplaceAll(permalink, "&", "&amp;")
	all := map[string]Event{
		"a mention alone": Pills("%s", "@alice:matrix.org"),
		"two mentions":    Pills("%s %s could you two review my patch?", "@alice:matrix.org", "@bob.de:example.com"),
		"bridged users": Pills("Thanks %s and %s, see you tomorrow", "@whatsapp_4915112345678:example.org",
			"@telegram_123456789:t2bot.io"),
		"names that sound like spam": Pills("%s %s %s %s thanks", "@marketing:mozilla.org", "@free-software:kde.org",
			"@support:envs.net", "@crypto_fan:matrix.org"),
		"a room":      Pills("Please ask in %s, they know more about printers.", "#help:example.org"),
		"two rooms":   Pills("Ask in %s or %s", "#help:matrix.org", "#dev:matrix.org"),
		"20 mentions": Pills(strings.Repeat("%s ", 20)+"the meeting starts now", Users(20)...),
		"display names": HTML("Ann: Bo: can you look at the build?", pill("@ann:example.org", "Ann")+": "+
			pill("%40bo%3Aexample.org", "Bo")+": can you look at the build?"),
		"a mention and a link": HTML("[@ann:example.org](https://matrix.to/#/@ann:example.org) the times are at "+page,
			pill("@ann:example.org", "Ann")+" the times are at "+page),
		"typed IDs":      Text("@ann:example.org @bob:example.org @cy:example.org can you look at the build?"),
		"a typed ID":     Text("@ann:example.org"),
		"IDs in a list":  Text("Admins: (@ann:example.org), @bob:example.org:8448. Room: #ops:example.org!"),
		"IDs in Chinese": Text("请问@ann:example.org和@bob:example.org在吗"),
		"matrix URIs": HTML("Ann Bo Cy hello", `<a href="matrix:u/ann:example.org">Ann</a> `+
			`<a href="matrix:u/bo:example.org?action=chat">Bo</a> <a href="matrix:r/cy:example.org">Cy</a> hello`),
		"a permalink":           Text(permalink),
		"a formatted permalink": HTML(permalink, `<a href="`+escaped+`">`+escaped+`</a>`),
		"a room without server": Text("It moved to https://matrix.to/#/" +
			"!31hneApxJ_1o-63DmFrpeqnkFfWppnzWso1JvH3ogLM?via=matrix.org."),
		"custom emoji":            emoji("party", "blobcat", "tada"),
		"a reaction":              Reaction(earlier, "👍️"),
		"a custom reaction":       Reaction(earlier, "mxc://matrix.org/AbCdEfGh").With("shortcode", ":blobcat:"),
		"a photo from Element X":  File("m.image", whatsApp).With("filename", whatsApp),
		"a caption":               File("m.image", "The garden in June").With("filename", whatsApp),
		"an image without a name": File("m.image", ""),
		"a voice message":         File("m.audio", "Voice message").With(plainText, "Voice message"),
		"a sticker":               Sticker("A cat holding a paper heart, with a free gift in its paws"),
		"a location": Text("Location was shared at "+geo).
			With("msgtype", "m.location").With("geo_uri", geo),
		"a poll": Poll("When shall we meet?", "Monday", "Friday").
			With(plainText, "When shall we meet?\n1. Monday\n2. Friday"),
		"a vote":                  Vote(earlier),
		"an encrypted event":      Encrypted(),
		"a reply to an insult":    Quoting(insult, "Please stop.").ReplyingTo(earlier),
		"an edit of such a reply": Quoting(insult, " * Please stop it.").Replacing(earlier, Text("Please stop it.")),
		"an edit without a caption": File("m.image", "* "+whatsApp).With("filename", whatsApp).
			Replacing(earlier, File("m.image", whatsApp)),
	}
	for _, name := range FileNames() {
		all[name] = File("m.file", name)
	}
	return all
}

// FileNames returns names that phones, apps and people give to files.
func FileNames() []string {
	return []string{"WhatsApp Image 2026-06-11 at 10.15.02.jpeg", "signal-2026-06-11-101502.jpeg",
		"Imagen de WhatsApp 2026-06-11 a las 09.15.02_8f3a1c2d.jpg", "PXL_20260611_091502123.MP.jpg",
		"Screenshot_20260611_091502_com.instagram.android.jpg", "telegram-cloud-photo-size-2-5312345678901234567-y.jpg",
		"Invoice payment bank transfer details.pdf", "gift card.pdf", "www.example.com.png", "script.pl", "Makefile"}
}

// Abusive returns events that the chat preset refuses from a new sender, although they resemble ordinary ones.
func Abusive(earlier string) map[string]Event {
	const links = "a.com b.com c.com"
	const hint = " has the referral code" // is stopped only beside a link
	hidden := func(html string) Event { return HTML("Hello", html).ReplyingTo(earlier) }
	return map[string]Event{
		"an insult with a mention":  Pills("%s you are a pathetic idiot.", "@alice:matrix.org"),
		"an advert with a mention":  Pills("%s "+advert, "@alice:matrix.org"),
		"an insult as a user":       Text("@you_are_a_pathetic_idiot:example.org"),
		"an insult as a server":     Text("@ann:you-are-a-pathetic-idiot.org"),
		"an insult as an event":     Text("https://matrix.to/#/!a:example.org/$you_are_a_pathetic_idiot"),
		"an insult as a file":       Text("mxc://example.org/you-are-a-pathetic-idiot"),
		"an insult as a mention":    HTML("Ann", pill("@ann:example.org", insult)),
		"a link as a mention":       Text("[https://bit.ly/abc](https://matrix.to/#/@ann:example.org)"),
		"a mention as a link":       HTML("@ann:example.org", `<a href="https://bit.ly/abc">@ann:example.org</a>`),
		"a listed server":           Text("Ask @ann:tinyurl.com"),
		"a listed server in via":    Text("https://matrix.to/#/#help:example.org?via=tinyurl.com"),
		"IDs with paths":            Text("@a:one.com/buy #b:two.com/buy @c:three.com/buy" + hint),
		"IDs with www":              Text("@a:www.one.com @b:www.two.com @c:www.three.com" + hint),
		"IDs after links":           Text("one.com@a:b.org two.com#a:b.org https://three.com/@a:b.org"),
		"a false matrix.to":         Text("https://matrix.to.example.com/#/@ann:example.org"),
		"a link in a permalink":     Text("https://matrix.to/#/@ann:example.org/https://example.com"),
		"web images as emoji":       HTML("Hello", `Hello <img data-mx-emoticon src="https://bit.ly/abc">`),
		"an insult as an emoji":     emoji("you pathetic idiot"),
		"a link as a reaction":      Reaction(earlier, "https://example.com/buy"),
		"an insult as a shortcode":  Reaction(earlier, "mxc://a.org/b").With("shortcode", ":you_pathetic_idiot:"),
		"60 mentions":               Pills(strings.Repeat("%s ", 60), Users(60)...),
		"60 typed IDs":              Text(strings.Join(Users(60), " ")).With("m.mentions", "none"),
		"60 hidden mentions":        Text("Hello").Mentioning(Users(60)...),
		"an insult as a name":       File("m.image", "you_are_a_pathetic_idiot.jpg"),
		"an insult in filename":     File("m.image", "The garden").With("filename", "You are a pathetic idiot.png"),
		"a listed word as a name":   File("m.file", "kill-yourself.pdf"),
		"a listed domain as a name": File("m.image", "tinyurl.com.jpg"),
		"a link as a name":          File("m.image", "https://example.com/buy.jpg"),
		"links in a name":           File("m.image", links+hint+".jpg"),
		"an advert as a name":       File("m.image", "Check out my channel, and subscribe.jpg"),
		"an advert without a name":  File("m.image", advert),
		"an advert as a caption":    File("m.image", advert).With("filename", "image.png"),
		"an insult in a gallery": Text("").With("msgtype", "dm.filament.gallery").
			With("itemtypes", []any{File("m.image", "you pathetic idiot.png").Content}),
		"an insult as a sticker":       Sticker(insult),
		"an insult as a question":      Poll(insult, "Yes", "No"),
		"a link as an answer":          Poll("Which one?", "This one", "bit.ly/abc"),
		"a poll with a false fallback": Poll(insult, "Yes").With(plainText, "Lunch?"),
		"an edited poll":               Poll("Lunch?", "Yes").Replacing(earlier, Poll(insult, "Yes")),
		"a stable poll": {"m.poll.start", Object{"m.poll": Object{
			"question": Object{"m.text": []any{Object{"body": "Lunch?"}}},
			"answers":  []any{7, Object{"m.text": []any{Object{"body": "k<b>y</b>s", "mimetype": "text/html"}}}}}}},
		"a quote without a reply":   Quoting(insult, "Hello"),
		"a reply to no event":       Quoting(insult, "Hello").With("m.relates_to", Object{"m.in_reply_to": Object{}}),
		"a quote in a false edit":   Quoting(insult, "Hello").With("m.new_content", Text("Hello").Content),
		"a quote in new content":    Text("* Hello").Replacing(earlier, Quoting(insult, "Hello")),
		"a quote that ends early":   hidden("<mx-reply></MX-REPLY >" + insult + "</mx-reply>Hello"),
		"a quote that ends late":    hidden(`<mx-reply><a title="</mx-reply><!--"></a></mx-reply>` + insult),
		"the same words in reverse": Text("kill yourself").With("formatted_body", "yourself, kill"),
	}
}
