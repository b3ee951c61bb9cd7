package forum_test

import (
	"io"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testimage"
	"ticketing/test/testutil/testserver"
)

var hashA, hashB, hashC = strings.Repeat("a5", 32), strings.Repeat("b4", 32), strings.Repeat("c3", 32)

func hashFile(mode domain.HashMode, lines ...string) client.HashChange {
	return client.HashChange{Mode: mode, File: []byte(strings.Join(lines, "\n"))}
}

// hashInitials returns the first letter of each hash in a version of a list.
func hashInitials(s *testserver.Site, c *client.Client, name string, version uint64) (letters string) {
	body := must(c.ExportHashes(s.Ctx, name, version))
	defer body.Close()
	for line := range strings.Lines(string(must(io.ReadAll(body)))) {
		letters += strings.Fields(line)[1][:1]
	}
	return letters
}

func TestStoryHashListVersions(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	moe := s.In("chess", s.MemberOf("moe", "moderator", "chess"))

	type result struct {
		version                          uint64
		added, removed, ignored, invalid int
	}

	change := func(c client.HashChange) result {
		out := must(moe.ChangeHashes(s.Ctx, "scams", c))
		return result{out.List.Version, out.Added, out.Removed, out.Ignored, out.Invalid}
	}

	assert.Equal(t, "no list yet", testserver.StatusOf(moe.ChangeHashes(s.Ctx, "scams", hashFile("add", hashA))), 404)
	must(moe.SaveHashList(s.Ctx, "scams", "", client.HashListSettings{}))
	assert.Equal(t, "create it twice",
		testserver.StatusOf(moe.SaveHashList(s.Ctx, "scams", "", client.HashListSettings{})), 428)
	assert.Equal(t, "add", change(hashFile("add", hashA, "sha256 "+hashB, "pdq "+hashA, "url https://a.example")),
		result{version: 2, added: 2, ignored: 1})
	assert.Equal(t, "add again, in 3 MB",
		change(hashFile("add", strings.Repeat(hashA+"\n", 50_000))), result{version: 2})

	bad := hashFile("replace", hashC, "nonsense")
	_, err := moe.ChangeHashes(s.Ctx, "scams", bad)
	assert.Contains(t, "an invalid line", err.(*client.Error).Fields[0].Message, "Line 2")
	bad.Skip, bad.ETag = true, `"1"`
	assert.Equal(t, "a stale ETag", testserver.StatusOf(moe.ChangeHashes(s.Ctx, "scams", bad)), 412)
	bad.ETag = `"2"`
	assert.Equal(t, "replace", change(bad), result{version: 3, added: 1, removed: 2, invalid: 1})
	bad = hashFile("replace", "nonsense")
	bad.Skip = true
	assert.Equal(t, "replace with no hash", testserver.StatusOf(moe.ChangeHashes(s.Ctx, "scams", bad)), 400)
	assert.Equal(t, "an unknown mode",
		testserver.StatusOf(moe.ChangeHashes(s.Ctx, "scams", hashFile("merge", hashA))), 400)

	must(moe.RestoreHashList(s.Ctx, "scams", "", 2))
	assert.Equal(t, "remove", change(hashFile("remove", hashA, hashC)), result{version: 5, removed: 1})
	assert.Equal(t, "versions",
		[]string{hashInitials(s, moe, "scams", 3), hashInitials(s, moe, "scams", 4), hashInitials(s, moe, "scams", 0)},
		[]string{"c", "ab", "b"})
	assert.Equal(t, "a future version", testserver.StatusOf(moe.RestoreHashList(s.Ctx, "scams", "", 9)), 404)

	image := client.HashChange{File: testimage.PhotoFile(1)}
	assert.Equal(t, "an image", change(image), result{version: 6, added: 2})
	image.File = image.File[:100]
	assert.Equal(t, "a broken image", testserver.StatusOf(moe.ChangeHashes(s.Ctx, "scams", image)), 400)

	must(0, moe.DeleteHashList(s.Ctx, "scams", ""))
	assert.Equal(t, "deleted", len(must(moe.HashLists(s.Ctx))), 0)
}

func TestHashListAccess(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	sid := s.Moderator("sid")
	moe := s.In("chess", s.MemberOf("moe", "moderator", "chess"))
	plain := client.HashListSettings{}
	restricted := client.HashListSettings{Restricted: true}
	must(sid.SaveHashList(s.Ctx, "scams", "", plain))
	must(s.In("golf", sid).SaveHashList(s.Ctx, "clubs", "", plain))

	assert.Equal(t, "read the server's", testserver.StatusOf(moe.HashList(s.Ctx, "scams")), 200)
	assert.Equal(t, "change the server's",
		testserver.StatusOf(moe.ChangeHashes(s.Ctx, "scams", hashFile("add", hashA))), 403)
	assert.Equal(t, "delete the server's", testserver.StatusOf(0, moe.DeleteHashList(s.Ctx, "scams", "")), 403)
	assert.Equal(t, "hide the server's", testserver.StatusOf(moe.SaveHashList(s.Ctx, "scams", "", plain)), 400)
	assert.Equal(t, "another space's", testserver.StatusOf(moe.HashList(s.Ctx, "clubs")), 404)

	assert.Equal(t, "a moderator restricts",
		testserver.StatusOf(sid.SaveHashList(s.Ctx, "licensed", "", restricted)), 403)
	must(s.Operator.SaveHashList(s.Ctx, "licensed", "", restricted))
	must(s.Operator.ChangeHashes(s.Ctx, "licensed", hashFile("add", hashA)))
	assert.Equal(t, "a moderator probes it",
		testserver.StatusOf(sid.ChangeHashes(s.Ctx, "licensed", hashFile("add", hashA))), 403)
	assert.Equal(t, "an operator exports it", testserver.StatusOf(s.Operator.ExportHashes(s.Ctx, "licensed", 0)), 403)
	assert.Equal(t, "an operator unrestricts it",
		testserver.StatusOf(s.Operator.SaveHashList(s.Ctx, "licensed", "*", plain)), 400)
	s.Get(sid.Token(), "/moderation/hash-lists/licensed").Want(200, "Only an operator")
	s.Get(sid.Token(), "/moderation/hash-lists/licensed/file").Want(403)
}

func TestHashListPages(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	moe := s.In("chess", s.MemberOf("moe", "moderator", "chess"))
	token := moe.Token()
	index := "/moderation/hash-lists?space=chess"
	page := "/moderation/hash-lists/scams?space=chess"

	s.Do(token, "POST", index, "name=My+Scams&action=hold&description=Kept").Want(400, "lowercase", "Kept")
	s.Do(token, "POST", index, "name=scams&action=hold&description=<b>").WantRedirect()
	s.Get(token, index).Want(200, "&lt;b&gt;", "holds matches")
	s.Do(token, "POST", page, "version=1&mode=add&hashes="+hashA+"%0A<i>").Want(400, "Line 2", "&lt;i&gt;", hashA)
	s.Do(token, "POST", page, "version=1&mode=add&skip=1&hashes="+hashA+"%0A<i>").Want(200, "added: 1", "skipped: 1")
	s.Do(token, "POST", page, "version=2&mode=replace&hashes=").Want(400, "Either")
	s.Do(token, "POST", page, "version=1&mode=replace&hashes="+hashB).Want(412, hashB)

	utf16 := []byte{0xff, 0xfe}
	for _, c := range []byte("pdq " + hashC + "\r\n") {
		utf16 = append(utf16, c, 0)
	}

	s.Upload(token, page, "list.txt", utf16, "version", "1", "mode", "add").Want(200)
	assert.Equal(t, "after the upload", hashInitials(s, moe, "scams", 0), "ac")
	s.Do(token, "POST", page, "version=3&restore=2").WantRedirect()
	s.Get(token, "/moderation/hash-lists/scams/file?space=chess").Want(200, "pdq "+hashA+"\n")
	s.Do(token, "POST", page, "version=4&action=none").WantRedirect()
	s.Get(token, page).Want(200, "for rules only", "Restore version 3")
	s.Do(token, "POST", page, "version=5&delete=1").WantRedirect()
	s.Get(token, page).Want(404)
}

func TestRulesReadMatchesAndReplayWithoutTheList(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	s.BlockWords("chess", "patzer", "gambit")
	op := s.In("chess", s.Operator)
	must(op.SaveHashList(s.Ctx, "scams", "", client.HashListSettings{Action: domain.HashListNone}))
	must(op.ChangeHashes(s.Ctx, "scams", hashFile("add", hashA)))

	judge := func(id, hash string) testserver.JudgeResult {
		return s.Judge("chess", testserver.StoredJSON(id, testserver.ImagesJSON(`{"pdq":"`+hash+`","quality":100}`)))
	}

	assert.Equal(t, "without a rule", judge("a", hashA).Action, "allow")

	s.SetRules("chess", `{"name":"Close","action":"reject",
		"when":{"field":"images.distance.scams","op":"lte","value":4},
		"tests":[{"item":{"images":[{"matches":[{"list":"scams","distance":4}]}]},"match":true}]}`)
	near := judge("b", "aa"+hashA[2:])
	assert.Equal(t, "at distances 4 and 8", []string{near.Action, judge("c", "5a"+hashA[2:]).Action},
		[]string{"reject", "allow"})

	must(0, op.DeleteHashList(s.Ctx, "scams", ""))
	assert.Equal(t, "without the list", judge("d", hashA).Action, "allow")
	replay := must(s.Operator.Replay(s.Ctx, must(domain.ParseID(near.Decision))))
	assert.Equal(t, "the replay has the same outcome", replay.Same, true)
	assert.Equal(t, "the replay uses the same fuel", replay.SameFuel, true)
}

func TestExplainAndReplayAMatch(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	must(s.Operator.SaveHashList(s.Ctx, "scams", "", client.HashListSettings{}))
	must(s.Operator.ChangeHashes(s.Ctx, "scams", hashFile("add", hashA)))
	held := s.Judge("chess", testserver.StoredJSON("a",
		testserver.ImagesJSON(`{"pdq":"aa`+hashA[2:]+`","quality":100}`)))

	assert.Equal(t, "a server-wide list, in a space", held.Action, "hold")
	ticket := s.Ticket(func(client.Ticket) bool { return true })
	s.Get(s.Operator.Token(), "/queue/"+ticket.ID.String()).Want(200, "an image on the list <bdi>scams")
	s.Get(s.Operator.Token(), "/decisions/"+held.Decision+"/replay").Want(200, "Blocked images")
	s.Get(s.Operator.Token(), "/decisions/"+held.Decision+"/explanation").Want(200, "one on the list")
}

func TestUnconfirmedHashesAreAChoice(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	must(s.Operator.SaveHashList(s.Ctx, "scams", "", client.HashListSettings{}))

	type result struct{ added, removed, ignored, unconfirmed int }
	change := func(c client.HashChange) result {
		out := must(s.Operator.ChangeHashes(s.Ctx, "scams", c))
		return result{out.Added, out.Removed, out.Ignored, out.Unconfirmed}
	}

	file := hashFile("add", "pdq,"+hashA+",Samples,POSITIVE_CLASS,", "pdq,"+hashB+",Samples,DISPUTED,")
	assert.Equal(t, "by default", change(file), result{added: 1, ignored: 1, unconfirmed: 1})
	file.Unconfirmed = true
	assert.Equal(t, "on request", change(file), result{added: 1})
	file.Mode, file.Unconfirmed = domain.RemoveHashes, false
	assert.Equal(t, "a removal", change(file), result{removed: 2})

	const page, form = "/moderation/hash-lists/scams", "version=1&mode=add&hashes=pdq+"
	s.Do(s.Operator.Token(), "POST", page, form+hashC+"+DISPUTED").Want(200, "added: 0", "skipped lines: 1")
	s.Do(s.Operator.Token(), "POST", page, form+hashC+"+DISPUTED&unconfirmed=1").Want(200, "added: 1")
}

func TestChecksumsNeedNoType(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	must(s.Operator.SaveHashList(s.Ctx, "scams", "", client.HashListSettings{}))
	const path = "/api/hash-lists/scams/hashes"
	token := s.Operator.Token()
	must(s.Operator.ChangeHashes(s.Ctx, "scams", hashFile("add", hashA+"  a.jpg")))

	s.Do(token, "POST", path, hashB+" *b.jpg", "Content-Type", "text/plain").Want(200)
	s.Do(token, "POST", path+"?type=pdq", hashC+"  c.jpg", "Content-Type", "text/plain").Want(200)
	s.Get(token, path).Want(200, "sha256 "+hashA, "sha256 "+hashB, "pdq "+hashC)
	s.Get(token, "/moderation/hash-lists/scams").Want(200, `name="type"><option value="">`)
}

func TestOnlyAnExplicitRequestClearsAHashList(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	s.AllowInvalidRequests("changeHashes") // a released client sends no body
	must(s.Operator.SaveHashList(s.Ctx, "licensed", "", client.HashListSettings{Restricted: true}))
	must(s.Operator.ChangeHashes(s.Ctx, "licensed", hashFile("add", hashA)))
	const path = "/api/hash-lists/licensed/hashes?mode=replace"
	token := s.Operator.Token()

	for _, media := range []string{"text/plain", "text/csv", "application/octet-stream"} {
		for _, body := range []string{"", " \r\n", "# No hashes today"} {
			s.Do(token, "POST", path, body, "Content-Type", media).Want(400, "To clear the list")
		}
	}

	s.Do(token, "POST", path, `{"hashes":[""]}`).Want(400, "To clear the list")
	assert.Equal(t, "an empty file",
		testserver.StatusOf(s.Operator.ChangeHashes(s.Ctx, "licensed", hashFile("replace"))), 400)

	s.Do(token, "POST", path, `{"hashes":[]}`).Want(200, `"removed":1`)
	must(s.Operator.ChangeHashes(s.Ctx, "licensed", hashFile("add", hashA)))
	s.Do(token, "POST", path+"&skip=false&type=pdq", "", "Content-Type", "application/octet-stream").
		Want(200, `"removed":1`) // as the released Go client sends it
	must(s.Operator.ChangeHashes(s.Ctx, "licensed", hashFile("add", hashA)))
	cleared := must(s.Operator.ChangeHashes(s.Ctx, "licensed", client.HashChange{Mode: "replace"}))
	assert.Equal(t, "the Go client", cleared.Removed, 1)
}
