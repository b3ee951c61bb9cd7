package spaces_test

import (
	"io"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/testimage"
)

var hashA, hashB, hashC = strings.Repeat("a5", 32), strings.Repeat("b4", 32), strings.Repeat("c3", 32)

func hashFile(mode domain.HashMode, lines ...string) client.HashChange {
	return client.HashChange{Mode: mode, File: []byte(strings.Join(lines, "\n"))}
}

// hashes returns the first letter of each hash in a version of a list.
func (s *site) hashes(c *client.Client, name string, version uint64) (letters string) {
	body := must(c.ExportHashes(s.ctx, name, version))
	defer body.Close()
	for line := range strings.Lines(string(must(io.ReadAll(body)))) {
		letters += strings.Fields(line)[1][:1]
	}
	return letters
}

func TestStoryHashListVersions(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	moe := s.as(s.person("moe", "moderator", "chess").Token(), "chess")
	change := func(c client.HashChange) []any {
		out := must(moe.ChangeHashes(s.ctx, "scams", c))
		return []any{out.List.Version, out.Added, out.Removed, out.Ignored, out.Invalid}
	}
	s.equal("no list yet", statusOf(moe.ChangeHashes(s.ctx, "scams", hashFile("add", hashA))), 404)
	must(moe.SaveHashList(s.ctx, "scams", "", client.HashListSettings{}))
	s.equal("create it twice", statusOf(moe.SaveHashList(s.ctx, "scams", "", client.HashListSettings{})), 428)
	s.equal("add", change(hashFile("add", hashA, "sha256 "+hashB, "pdq "+hashA, "url https://a.example")), "[2 2 0 1 0]")
	s.equal("add again, in 3 MB", change(hashFile("add", strings.Repeat(hashA+"\n", 50_000))), "[2 0 0 0 0]")

	bad := hashFile("replace", hashC, "nonsense")
	_, err := moe.ChangeHashes(s.ctx, "scams", bad)
	s.equal("an invalid line", strings.Contains(err.(*client.Error).Fields[0].Message, "Line 2"), true)
	bad.Skip, bad.ETag = true, `"1"`
	s.equal("a stale ETag", statusOf(moe.ChangeHashes(s.ctx, "scams", bad)), 412)
	bad.ETag = `"2"`
	s.equal("replace", change(bad), "[3 1 2 0 1]")
	bad = hashFile("replace", "nonsense")
	bad.Skip = true
	s.equal("replace with no hash", statusOf(moe.ChangeHashes(s.ctx, "scams", bad)), 400)
	s.equal("an unknown mode", statusOf(moe.ChangeHashes(s.ctx, "scams", hashFile("merge", hashA))), 400)

	must(moe.RestoreHashList(s.ctx, "scams", "", 2))
	s.equal("remove", change(hashFile("remove", hashA, hashC)), "[5 0 1 0 0]")
	s.equal("versions", []string{s.hashes(moe, "scams", 3), s.hashes(moe, "scams", 4), s.hashes(moe, "scams", 0)},
		"[c ab b]")
	s.equal("a future version", statusOf(moe.RestoreHashList(s.ctx, "scams", "", 9)), 404)
	image := client.HashChange{File: testimage.JPEG(testimage.Photo(1, 640, 480))}
	s.equal("an image", change(image), "[6 2 0 0 0]")
	image.File = image.File[:100]
	s.equal("a broken image", statusOf(moe.ChangeHashes(s.ctx, "scams", image)), 400)
	must(0, moe.DeleteHashList(s.ctx, "scams", ""))
	s.equal("deleted", len(must(moe.HashLists(s.ctx))), 0)
}

func TestHashListAccess(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	sid, moe := s.serverModerator(), s.as(s.person("moe", "moderator", "chess").Token(), "chess")
	plain, restricted := client.HashListSettings{}, client.HashListSettings{Restricted: true}
	must(sid.SaveHashList(s.ctx, "scams", "", plain))
	must(s.as(sid.Token(), "golf").SaveHashList(s.ctx, "clubs", "", plain))
	s.equal("read the server's", statusOf(moe.HashList(s.ctx, "scams")), 0)
	s.equal("change the server's", statusOf(moe.ChangeHashes(s.ctx, "scams", hashFile("add", hashA))), 403)
	s.equal("delete the server's", statusOf(0, moe.DeleteHashList(s.ctx, "scams", "")), 403)
	s.equal("hide the server's", statusOf(moe.SaveHashList(s.ctx, "scams", "", plain)), 400)
	s.equal("another space's", statusOf(moe.HashList(s.ctx, "clubs")), 404)

	s.equal("a moderator restricts", statusOf(sid.SaveHashList(s.ctx, "licensed", "", restricted)), 403)
	must(s.Operator.SaveHashList(s.ctx, "licensed", "", restricted))
	must(s.Operator.ChangeHashes(s.ctx, "licensed", hashFile("add", hashA)))
	s.equal("a moderator probes it", statusOf(sid.ChangeHashes(s.ctx, "licensed", hashFile("add", hashA))), 403)
	s.equal("an operator exports it", statusOf(s.Operator.ExportHashes(s.ctx, "licensed", 0)), 403)
	s.equal("an operator unrestricts it", statusOf(s.Operator.SaveHashList(s.ctx, "licensed", "*", plain)), 400)
	s.expect(sid.Token(), "GET", "/moderation/hash-lists/licensed", "", 200, "Only an operator")
	s.expect(sid.Token(), "GET", "/moderation/hash-lists/licensed/file", "", 403)
}

func TestHashListPages(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	moe := s.as(s.person("moe", "moderator", "chess").Token(), "chess")
	token, index, page := moe.Token(), "/moderation/hash-lists?space=chess", "/moderation/hash-lists/scams?space=chess"
	s.expect(token, "POST", index, "name=My+Scams&action=hold&description=Kept", 400, "lowercase", "Kept")
	s.expect(token, "POST", index, "name=scams&action=hold&description=<b>", 303)
	s.expect(token, "GET", index, "", 200, "&lt;b&gt;", "holds matches")
	s.expect(token, "POST", page, "version=1&mode=add&hashes="+hashA+"%0A<i>", 400, "Line 2", "&lt;i&gt;", hashA)
	s.expect(token, "POST", page, "version=1&mode=add&skip=1&hashes="+hashA+"%0A<i>", 200, "added: 1", "skipped: 1")
	s.expect(token, "POST", page, "version=2&mode=replace&hashes=", 400, "Either")
	s.expect(token, "POST", page, "version=1&mode=replace&hashes="+hashB, 412, hashB)

	utf16 := []byte{0xff, 0xfe}
	for _, c := range []byte("pdq " + hashC + "\r\n") {
		utf16 = append(utf16, c, 0)
	}
	status, _ := s.upload(token, page, utf16, "version", "1", "mode", "add")
	s.equal("a file", []any{status, s.hashes(moe, "scams", 0)}, "[200 ac]")
	s.expect(token, "POST", page, "version=3&restore=2", 303)
	s.expect(token, "GET", "/moderation/hash-lists/scams/file?space=chess", "", 200, "pdq "+hashA+"\n")
	s.expect(token, "POST", page, "version=4&action=none", 303)
	s.expect(token, "GET", page, "", 200, "for rules only", "Restore version 3")
	s.expect(token, "POST", page, "version=5&delete=1", 303)
	s.expect(token, "GET", page, "", 404)
}

func TestRulesReadMatchesAndReplayWithoutTheList(t *testing.T) {
	t.Parallel()
	s := moderatedSite(t)
	op := s.as(s.Operator.Token(), "chess")
	must(op.SaveHashList(s.ctx, "scams", "", client.HashListSettings{Action: domain.HashListNone}))
	must(op.ChangeHashes(s.ctx, "scams", hashFile("add", hashA)))
	judge := func(id, hash string) result {
		return s.judge("judge", stored(id, withImages(`{"pdq":"`+hash+`","quality":100}`)))
	}
	s.equal("without a rule", judge("a", hashA).Action, "allow")
	must(op.SaveConditions(s.ctx, "*", client.ConditionsChange{Config: []byte(`{"rules":[{"name":"Close","action":"reject",
		"when":{"field":"images.distance.scams","op":"lte","value":4},
		"tests":[{"item":{"images":[{"matches":[{"list":"scams","distance":4}]}]},"match":true}]}]}`)}))
	near := judge("b", "aa"+hashA[2:])
	s.equal("at distances 4 and 8", []string{near.Action, judge("c", "5a"+hashA[2:]).Action}, "[reject allow]")

	must(0, op.DeleteHashList(s.ctx, "scams", ""))
	s.equal("without the list", judge("d", hashA).Action, "allow")
	replay := must(s.Operator.Replay(s.ctx, must(domain.ParseID(near.Decision))))
	s.equal("the replay", []any{replay.Same, replay.SameFuel}, "[true true]")
}

func TestExplainAndReplayAMatch(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	must(s.Operator.SaveHashList(s.ctx, "scams", "", client.HashListSettings{}))
	must(s.Operator.ChangeHashes(s.ctx, "scams", hashFile("add", hashA)))
	held := s.judge("judge", stored("a", withImages(`{"pdq":"aa`+hashA[2:]+`","quality":100}`)))
	s.equal("a server-wide list, in a space", held.Action, "hold")
	ticket := s.ticket(func(client.Ticket) bool { return true })
	s.expect(s.Operator.Token(), "GET", "/queue/"+ticket.ID.String(), "", 200, "an image on the list <bdi>scams")
	s.expect(s.Operator.Token(), "GET", "/decisions/"+held.Decision+"/replay", "", 200, "Blocked images")
	s.expect(s.Operator.Token(), "GET", "/decisions/"+held.Decision+"/explanation", "", 200, "one on the list")
}

func TestUnconfirmedHashesAreAChoice(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	must(s.Operator.SaveHashList(s.ctx, "scams", "", client.HashListSettings{}))
	change := func(c client.HashChange) []int {
		out := must(s.Operator.ChangeHashes(s.ctx, "scams", c))
		return []int{out.Added, out.Removed, out.Ignored, out.Unconfirmed}
	}
	file := hashFile("add", "pdq,"+hashA+",Samples,POSITIVE_CLASS,", "pdq,"+hashB+",Samples,DISPUTED,")
	s.equal("by default", change(file), "[1 0 1 1]")
	file.Unconfirmed = true
	s.equal("on request", change(file), "[1 0 0 0]")
	file.Mode, file.Unconfirmed = domain.RemoveHashes, false
	s.equal("a removal", change(file), "[0 2 0 0]")

	const page, form = "/moderation/hash-lists/scams", "version=1&mode=add&hashes=pdq+"
	s.expect(s.Operator.Token(), "POST", page, form+hashC+"+DISPUTED", 200, "added: 0", "skipped lines: 1")
	s.expect(s.Operator.Token(), "POST", page, form+hashC+"+DISPUTED&unconfirmed=1", 200, "added: 1")
}

func TestChecksumsNeedNoType(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	must(s.Operator.SaveHashList(s.ctx, "scams", "", client.HashListSettings{}))
	const path = "/api/hash-lists/scams/hashes"
	token := s.Operator.Token()
	must(s.Operator.ChangeHashes(s.ctx, "scams", hashFile("add", hashA+"  a.jpg")))
	s.Do(t, token, "POST", path, hashB+" *b.jpg", "Content-Type", "text/plain").Want(200)
	s.Do(t, token, "POST", path+"?type=pdq", hashC+"  c.jpg", "Content-Type", "text/plain").Want(200)
	s.expect(token, "GET", path, "", 200, "sha256 "+hashA, "sha256 "+hashB, "pdq "+hashC)
	s.expect(token, "GET", "/moderation/hash-lists/scams", "", 200, `name="type"><option value="">`)
}

func TestOnlyAnExplicitRequestClearsAHashList(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	must(s.Operator.SaveHashList(s.ctx, "licensed", "", client.HashListSettings{Restricted: true}))
	must(s.Operator.ChangeHashes(s.ctx, "licensed", hashFile("add", hashA)))
	const path = "/api/hash-lists/licensed/hashes?mode=replace"
	token := s.Operator.Token()
	for _, media := range []string{"text/plain", "text/csv", "application/octet-stream"} {
		for _, body := range []string{"", " \r\n", "# No hashes today"} {
			s.Do(t, token, "POST", path, body, "Content-Type", media).Want(400, "To clear the list")
		}
	}
	s.Do(t, token, "POST", path, `{"hashes":[""]}`).Want(400, "To clear the list")
	s.equal("an empty file", statusOf(s.Operator.ChangeHashes(s.ctx, "licensed", hashFile("replace"))), 400)

	s.Do(t, token, "POST", path, `{"hashes":[]}`).Want(200, `"removed":1`)
	must(s.Operator.ChangeHashes(s.ctx, "licensed", hashFile("add", hashA)))
	s.Do(t, token, "POST", path+"&skip=false&type=pdq", "", "Content-Type", "application/octet-stream").
		Want(200, `"removed":1`) // as the released Go client sends it
	must(s.Operator.ChangeHashes(s.ctx, "licensed", hashFile("add", hashA)))
	cleared := must(s.Operator.ChangeHashes(s.ctx, "licensed", client.HashChange{Mode: "replace"}))
	s.equal("the Go client", cleared.Removed, 1)
}

func TestImageBlockIsAddressedByItsID(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	moe, gil := s.person("moe", "moderator", "chess").Token(), s.person("gil", "moderator", "golf").Token()
	member := s.person("max", "member", "chess").Token()
	for _, token := range []string{moe, s.serverModerator().Token(), s.Operator.Token()} {
		path := "/api/investigations/actions/" + s.Do(t, moe, "POST", "/api/image-blocks?space=chess",
			`{"hashes":{"sha256":"`+hashA+`"}}`).Want(201).Field("id")
		for _, other := range []string{gil, member} {
			s.Do(t, other, "GET", path, "").Want(403)
			s.Do(t, other, "POST", path+"/undo", "").Want(403)
		}
		s.Do(t, gil, "POST", path+"/undo?space=golf", "").Want(404)
		s.Do(t, token, "GET", path, "").Want(200)
		s.Do(t, token, "POST", path+"/undo", "").Want(200, `"undoneBy"`)
	}
	s.Do(t, s.Operator.Token(), "GET", "/api/audit?space=chess", "").Want(200, "bulk.undo")
}
