package integrations_test

import (
	"crypto/ed25519"
	"encoding/base64"
	"encoding/hex"
	"fmt"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/plugins/rules"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/routetable"
	"ticketing/test/testutil/testserver"
)

// examplesWithOwnServer are the operations whose example or setup would disturb other examples.
var examplesWithOwnServer = []string{
	"changeModel", "createSanction", "markLinkedAuthor", "promoteRule", "resumeVersion", "retirePolicy", "retireRule",
	"startLockdown", "startRecall", "trainSpam", "undoImport", "undoRecall",
}

// prepare creates the state that an operation's example needs, beyond the IDs that it names. Most operations need none.
func (f *exampleFixture) prepare(operation string) {
	f.prepareAccounts(operation)
	f.prepareContent(operation)
	f.prepareModeration(operation)
	f.prepareRules(operation)
	f.prepareAdministration(operation)
}

func (f *exampleFixture) prepareAccounts(operation string) {
	s := f.site
	switch operation {
	case "signUp":
		delete(f.values, exampleEmail)
	case "setUp":
		site, token := startSiteBeforeSetup(s.T)
		f.site = site
		f.replace("EXAMPLE7TOKEN3OF5THE2LINK", token)
		delete(f.values, exampleEmail)
	case "confirmReset":
		must(0, f.author().AskReset(s.Ctx, f.author().Email))
		f.replace(exampleEmailToken, s.EmailedToken(f.author().Email, "/reset"))
	case "confirmVerification":
		f.replace(exampleEmailToken, s.EmailedToken(f.author().Email, "/verify"))
	case "confirmEmail":
		f.replace(exampleEmailToken, s.RequestEmailChange(f.author(), "new-"+f.author().Email))
	case "undoEmail":
		s.ChangeEmail(s.Verify(f.author()), "new-"+f.author().Email)
		f.replace(exampleEmailToken, s.EmailedToken(f.author().Email, "/address/undo"))
	case "confirmTOTP":
		f.replace("492039", beginTOTPSetup(s, f.author()))
	case "removeTOTP", "replaceRecoveryCodes", "resetFactors":
		must(f.author().ConfirmTOTP(s.Ctx, beginTOTPSetup(s, f.author())))
	case "renamePasskey", "removePasskey", "removePassword":
		f.replace(exampleSession, registerPasskey(s, f.author()).String())
	case "listIdentities", "deleteOIDCProvider":
		linkOIDCIdentity(s, f.author())
	case "getProfile":
		must(f.author().SetHandle(s.Ctx, f.replace("ann", f.unique("ann_"))))
	case "muteUser":
		f.role = routetable.Moderator
	case "removeAppUser":
		app := s.App("Chess Club")
		s.SignIn(s.Assertion(app, "7", nil))
		f.replace("eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiI3In0.c2lnbmF0dXJl", s.Assertion(app, "7", nil)["assertion"].(string))
	}
}

func (f *exampleFixture) prepareContent(operation string) {
	s := f.site
	switch operation {
	case "getEmbedThread", "getEmbedThreadWithToken", "getEmbedFragment", "getEmbedCounts", "createEmbedComment",
		"setEmbedSettings", "linkPage", "createWidgetToken":
		f.embedOnBlog()
	case "checkDraft":
		f.role = routetable.User
	case "unlinkPage":
		f.embedOnBlog()
		linked := must(s.Operator.LinkPage(s.Ctx, f.id(examplePost), testserver.BlogPage("/unlinked")))
		f.replace(exampleParent, linked.Pages[0].ID.String())
	case "uploadImage", "setPicture", "getImage", "downloadImage":
		allowImageUploads(s)
		f.role = routetable.User
	case "approvePicture", "rejectPicture", "removePicture":
		allowImageUploads(s)
		f.replace(exampleImage, must(f.author().SetPicture(s.Ctx, smallPNG())).PendingPicture.String())
	case "changeCategory", "deleteCategory", "followCategory", "unfollowCategory":
		name := f.replace("Help", f.unique("Help"))
		f.replace("help", must(s.Operator.CreateCategory(s.Ctx, client.CategoryChange{Name: &name})).Slug)
	case "createSpace":
		delete(f.values, exampleSpace)
	case "deleteSpace":
		readDownload(s.Operator.ExportContent(s.Ctx, client.ExportOptions{Space: f.resolve(exampleSpace)}))
	case "removeSpaceMember", "leaveSpace":
		s.Join(s.Verify(f.author()), "member", f.resolve(exampleSpace))
	}
}

func (f *exampleFixture) prepareModeration(operation string) {
	s := f.site
	switch operation {
	case "addNote":
		f.role = routetable.Moderator
	case "releaseTicket":
		must(f.moderator.Claim(s.Ctx, f.id(exampleTicket)))
	case "undoDecision", "getStatement":
		must(f.moderator.Decide(s.Ctx, f.id(exampleTicket), "", "reject", "No advertising."))
	case "markLinkedAuthor":
		f.replace(exampleTicket, banEvasionTicket(s, f.author()).String())
		f.replace("06p038g88zm60p8em2bqvgmsnm", f.author().ID.String())
	case "deleteAuthorLabel":
		must(s.Operator.CreateAuthorLabel(s.Ctx, "", client.NewAuthorLabel{User: f.author().ID, Name: "trusted"}))
	case "deleteSpaceAuthorLabel":
		label := client.NewAuthorLabel{Author: api.SanctionedAuthor{ID: "player-7"}, Name: "trusted"}
		must(s.Operator.CreateAuthorLabel(s.Ctx, f.resolve(exampleSpace), label))
	case "inheritPolicies":
		f.query.Set("space", f.resolve(exampleSpace))
	case "getExternalItem", "deleteExternalItem", "decideExternalItem", "getExternalAuthor", "eraseExternalAuthor":
		s.Integration(f.resolve(exampleSpace)).Store("player-4", "line-17", "Good game")
	case "appealExternalItem":
		space := f.resolve(exampleSpace)
		s.Integration(space).Store("player-4", "line-17", "Good game")
		must(s.Operator.DecideExternal(s.Ctx, space, client.ExternalDecision{ID: "line-17", Decision: "reject"}))
	case "getTrial":
		must(s.Operator.ChangeSpace(s.Ctx, f.resolve(exampleSpace), domain.SpaceChange{Trial: new(true)}))
	case "correctQualitySample":
		must(f.moderator.ReviewQualitySample(s.Ctx, f.id(exampleSample), domain.OutcomeReject))
	case "withdrawAllowedText":
		allowed := must(s.Operator.AllowText(s.Ctx, client.NewAllowedText{Text: "Can you ship it to me?"}))
		f.replace(exampleTicket, allowed.ID.String())
	case "getRecall", "undoRecall":
		recall := must(f.moderator.StartRecall(s.Ctx, domain.RecallFilter{Rule: "conditions"}))
		s.AwaitRecall(s.Operator, recall)
		f.replace(exampleImport, recall.ID.String())
	case "createLegalNotice":
		f.replace("https://forum.example.org", s.URL)
		f.replace("0d8g38g89hy40b75xy2asam5ag", f.resolve(examplePost))
	case "withdrawTransparencyReport":
		must(s.Operator.PublishTransparencyReport(s.Ctx, client.PublishReport{From: "2026-01", To: "2026-12"}))
	}
}

func (f *exampleFixture) prepareRules(operation string) {
	s := f.site
	switch operation {
	case "getRule", "putRule", "retireRule", "ruleStats", "ruleLogs", "tryRule", "getDecisionTest":
		f.activateLinks(`{"max_links":4}`)
	case "rollbackRule":
		f.activateLinks(`{"max_links":4}`)
		f.activateLinks(`{"max_links":5}`)
	case "listRuleLists", "changeRuleList":
		f.activateLinks(`{"match":[{"label":"abuse","words":["kys"]},{"label":"link-shortener","domains":["bit.ly"]}]}`)
		f.keepOrigin("https://sho.rt")
	case "promoteRule":
		shadow := &client.Candidate{Digest: uploadedVersion(s, "links", hosttest.ApproveAll).Digest.String()}
		change := client.RuleChange{Active: f.resolve(exampleDigest), Shadow: shadow}
		must(s.Operator.SetRule(s.Ctx, "links", "*", change))
	case "resumeVersion":
		f.replace(exampleDigest, quarantineNewVersion(s, "links").String())
	case "signVersion", "removeSigner":
		f.signLinks()
	case "listRuleRevisions", "restoreRule":
		s.SetRules("", testserver.WordRule(f.unique("poker"), "hold"))
		f.replace(`"generation":2`, fmt.Sprint(`"generation":`, ruleGeneration(s, "conditions")))
	case "startTuningShadows":
		f.replace(`"generation":1`, fmt.Sprint(`"generation":`, ruleGeneration(s, "spam")))
	case "getNamedList", "deleteNamedList":
		name := f.replace("casino-words", f.unique("casino-words"))
		words := client.NamedListChange{Kind: "words", Entries: []string{"casino"}}
		must(s.Operator.SaveNamedList(s.Ctx, name, "", words))
	case "getHashList", "deleteHashList", "exportHashes", "changeHashes", "restoreHashList":
		name := f.replace("scam-images", f.unique("scam-images"))
		must(s.Operator.SaveHashList(s.Ctx, name, "", client.HashListSettings{Action: domain.HashListHold}))
		must(s.Operator.ChangeHashes(s.Ctx, name, client.HashChange{Hashes: []domain.ImageHash{balancedPDQ}}))
	case "trainSpam":
		decideSpamExamples(s)
	case "trainPolicy", "activateLearning", "listPastMatches":
		space := f.resolve(exampleSpace)
		teachSpamPolicy(s, space)
		f.replace("5f1c9a7e", must(s.In(space, s.Operator).TrainPolicy(s.Ctx, "spam")).Version)
		f.query.Set("space", space)
	}
}

func (f *exampleFixture) prepareAdministration(operation string) {
	s := f.site
	switch operation {
	case "endApp", "rotateApp":
		f.replace(exampleBacktest, s.App("Golf Club").ID.String())
	case "endKey", "rotateKey", "adoptCredential", "endPreviousSecret":
		f.replace(exampleUser, s.Key("", "rules").ID.String())
	case "getBacktest", "streamBacktest":
		f.id(exampleComment)
		awaitBacktestEnd(s, f.id(exampleBacktest))
	case "planImportUndo", "undoImport":
		rows := []client.Row{{Type: "user", Key: f.unique("u"), Name: "Bob"}}
		must(s.Operator.ImportInto(s.Ctx, f.id(exampleImport), rows))
		must(s.Operator.FinishImport(s.Ctx, f.id(exampleImport)))
	case "getModel", "changeModel", "deleteModel", "runModelTrial":
		must(s.Operator.CreateModel(s.Ctx, fakeModelEndpoint(s, f.replace("guard", f.unique("guard")))))
	}
}

// keepOrigin leaves an origin in the example, for operations that do not connect to it.
func (f *exampleFixture) keepOrigin(origin string) { f.replace(origin, origin) }

func (f *exampleFixture) embedOnBlog() {
	settings := domain.EmbedSettings{Origins: []string{testserver.BlogOrigin}, Guests: domain.GuestsHeld}
	must(f.site.Operator.SetEmbedSettings(f.site.Ctx, settings))
	f.keepOrigin(testserver.BlogOrigin)
}

func (f *exampleFixture) activateLinks(settings string) {
	change := client.RuleChange{Active: f.resolve(exampleDigest), Config: []byte(settings)}
	must(f.site.Operator.SetRule(f.site.Ctx, "links", "*", change))
}

// signLinks trusts the examples' key, which is the first test key of RFC 8032, and signs the links plugin with it.
func (f *exampleFixture) signLinks() {
	const (
		seed      = "9d61b19deffd5a60ba844af492ec2cc44449c5697b326919703bac031cae7f60"
		signature = "6qx2kZJ0v1yM3XqYb0C6m8cQvW5b5c9p1l2m3n4o5p6q7r8s9t0u1v2w3x4y5z6A7B8C9D0E1F2G3H4I5J6K7A=="
	)
	s := f.site
	key := ed25519.NewKeyFromSeed(must(hex.DecodeString(seed)))
	must(0, s.Operator.AddSigner(s.Ctx, "release", key.Public().(ed25519.PublicKey)))

	v := uploadedVersion(s, "links", rules.Named("links").Module)
	message := domain.SignedMessage(v.Digest, v.Name, v.Manifest.Version)
	f.replace(signature, base64.StdEncoding.EncodeToString(ed25519.Sign(key, message)))
}
