package rules_test

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"ticketing/config"
	"ticketing/domain"
	"ticketing/plugins/authoring"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// The subtests share a server, because each server compiles the JavaScript engine.
func TestEditorWithoutJavaScript(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	for name, test := range map[string]func(*testing.T, *testserver.Site){
		"mistakes":           testMistakes,
		"templates":          testTemplates,
		"concurrent changes": testConcurrentChanges,
		"command line":       testCommandLine,
		"first script":       testFirstScript,
	} {
		t.Run(name, func(t *testing.T) { test(t, s.For(t)) })
	}
}

func TestStoryScriptFromSampleToShadow(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)

	// The name is also a segment of the editor's own paths.
	p := openScriptPage(s, draftPath).write("scripts", shouting).set("text", "STOP IT").press("try")
	p.want(200, "Verdict hold", "Labels caps", "length 7", "Fuel")
	p = p.set("text", "fine", "expect", "reject").press("add-test")
	p.want(200, "1 of 2 failed", `fail fine Expected action "reject", got action "none"`)
	p.press("shadow").want(400, "Nothing was saved, because 1 test failed.")
	wantVersions(s, "scripts", 0)

	p = p.set("tests", strings.Replace(p.form.Fields.Get("tests"), "reject", "none", 1)).press("test").
		want(200, "2 passed")
	s.Post(s.Member("bea"), "", "STOP SHOUTING AT ME")
	p.press("backtest").want(200, "this would newly hold")
	s.Get(s.Operator.Token(), "/plugins/scripts").Want(404)
	p.press("save").want(200, "Backtest of v1")
	openScriptPage(s, "/plugins/scripts").want(200, "Edit script")
	openScriptPage(s, "/plugins/scripts/try").want(200, "Nothing is posted")

	again := openScriptPage(s, draftPath+"?plugin=scripts").want(200, "Based on v1.")
	assert.Equal(t, "the stored version", again.project(), p.project())
	again.press("shadow").want(200, "testing v1")
	again.press("shadow").want(200, "testing v1") // as after a lost response
	wantVersions(s, "scripts", 1)
	rule := serverRule(s, "scripts")
	if rule.Shadow == nil || !strings.Contains(string(rule.Shadow.Config), "least") {
		t.Errorf("the shadow is %+v", rule.Shadow)
	}
}

func testFirstScript(t *testing.T, s *testserver.Site) {
	p := openScriptPage(s, draftPath+"?template=blank").set("name", "first", "text", "hello").press("try").
		want(200, "no objection")
	p = p.set("expect", "hold").press("add-test").set("text", "again", "expect", "reject").press("add-test")
	p.want(200, "2 of 2 failed", "Accept this result", "Remove")
	p.press("remove-test:unknown").want(400, "This test has changed.")
	p = p.press("accept-test:hello").want(200, "1 of 2 failed").press("remove-test:again").want(200, "1 passed")

	const description = `Objects to "nothing".`
	p.form.Submit(savePath, "description", description, "do", "save").Want(200)
	assert.Equal(t, "the description", wantVersions(s, "first", 1)[0].Manifest.Description, description)
}

func testMistakes(t *testing.T, s *testserver.Site) {
	p := openScriptPage(s, draftPath).write("mistakes", shouting).set("text", "hello")
	for _, c := range []struct {
		field, text string
		status      int
		want        string
	}{
		{"script", "export default (item) => {\n\tlet = = 1\n}", 400, "Script, line 2"},
		{"script", "export default (item) => {\n\n\treturn item.missing.field\n}", 200, "Script, line 3"},
		{"script", "\nthrow new Error('early')\nexport default () => {}", 400, "Script, line 2"},
		{"script", "\nexport default () => { for (;;) {} }", 200, "Script, line 2"},
		{"script", "export default () => ({ error: 7 })", 200, "The script failed"},
		{"config", "{\n\"least\": 5,\n,}", 400, "Config, line 3"},
		{"tests", "[\n{]", 400, "Tests, line 2"},
		{"manifest", "{\n\n\n]", 400, "Manifest, line 4"},
	} {
		wrong := p.set(c.field, c.text)
		wrong.press("try").want(c.status, c.want)
		wrong.press("save").want(400, c.want)
	}

	p.set("days", "many").press("try").want(400, "Enter a whole number")
	p.set("tests", "{", "expect", "hold").press("add-test").want(400, "The tests must be a JSON list")
	p.set("name", "Not a name").press("save").want(400, "A plugin name must be")
	p.set("name", `x"/..`).press("download").want(400, "A plugin name must be")
	p.write("spam", shouting).press("save").want(400, "A plugin named spam already exists.")
	wantVersions(s, "mistakes", 0)

	for _, query := range []string{"plugin=spam", "plugin=unknown", "plugin=spam&version=v9", "template=unknown"} {
		openScriptPage(s, draftPath+"?"+query).want(http.StatusNotFound)
	}
	openScriptPage(s, "/plugins/spam").form.LacksText("Edit script") // it is written in C
}

func testTemplates(t *testing.T, s *testserver.Site) {
	list := openScriptPage(s, "/plugins/scripts/new")
	list.want(200, "Starter script", "personal-data")
	for _, template := range must(s.Node.Services().Scripts.Templates()) {
		list.want(200, template.Description)
		openScriptPage(s, draftPath+"?template="+template.Name).press("test").want(200, " passed pass ")
	}
}

func testConcurrentChanges(t *testing.T, s *testserver.Site) {
	openScriptPage(s, draftPath).write("shared", shouting).press("save").want(200, "This rule is off")
	opened := openScriptPage(s, draftPath+"?plugin=shared")
	opened.set("script", shouting.Script+"// theirs").press("shadow").want(200, "testing v2")

	ours := opened.set("script", shouting.Script+"// ours", "idempotency_key", "second-operator")
	refused := ours.press("shadow").want(http.StatusPreconditionFailed, "Changes in v2", "// theirs", "replaces v2")
	wantVersions(s, "shared", 2)
	refused.press("shadow").want(200, "testing v3")

	// Someone starts a shadow of an older version, so there is no new version to notice.
	opened = openScriptPage(s, draftPath+"?plugin=shared")
	first := wantVersions(s, "shared", 3)[0].Digest.String()
	openScriptPage(s, draftPath+"?plugin=shared&version="+first).want(200, "The newest version is v3.").press("shadow")
	opened.press("shadow").want(http.StatusPreconditionFailed, "v1 has become the shadow").
		press("shadow").want(200, "testing v3")
}

// A downloaded project builds with the command line's code, and the pushed module opens in the editor unchanged.
func testCommandLine(t *testing.T, s *testserver.Site) {
	p := openScriptPage(s, draftPath).write("travels", shouting)
	archive := p.set("manifest", shouting.Manifest).press("download").want(200).form.Body
	dir := t.TempDir()
	must(0, os.CopyFS(dir, must(zip.NewReader(strings.NewReader(archive), int64(len(archive))))))
	dir = filepath.Join(dir, "travels")
	if types := must(fs.Glob(os.DirFS(dir), "*.d.ts")); len(types) == 0 {
		t.Error("the project has no type declarations")
	}

	module := must(os.ReadFile(must(authoring.Build(s.Ctx, dir)).Path))
	uploadPlugin(s, "travels", module)
	opened := openScriptPage(s, draftPath+"?plugin=travels")
	assert.Equal(t, "the pushed version", opened.project(), p.project())
	opened.press("save").want(200, "This rule is off")
	wantVersions(s, "travels", 1)

	const warning = "its code may differ from these files"
	opened.form.LacksText(warning)
	altered := bytes.Replace(module, []byte("MAX_SCORE = 10000"), []byte("MAX_SCORE = 20000"), 1) // not in the script
	uploadPlugin(s, "travels", altered)
	openScriptPage(s, draftPath+"?plugin=travels").want(200, "Based on v2.", warning)
}

// A server that requires signatures runs no script from the editor, and limits saving like uploading.
func TestEditorFollowsUploadPolicy(t *testing.T) {
	t.Parallel()
	signedOnly := testserver.WithConfig(func(c *config.Config) { c.RulesSigned = true })
	s := testserver.Start(t, signedOnly, testserver.WithRateLimits())
	p := openScriptPage(s, draftPath).write("unsigned", shouting)

	p.press("try").want(http.StatusForbidden, "runs only signed plugins")
	p.press("test").want(http.StatusForbidden, "runs only signed plugins")
	p = p.press("shadow").want(http.StatusConflict, "saved as v1, but cannot run", "waits for the signature")
	assert.Equal(t, "the version's state", wantVersions(s, "unsigned", 1)[0].State, domain.VersionAdmitted)

	for i := range 63 { // refused uploads count as well
		if _, _, err := s.Operator.Upload(s.Ctx, "other", fmt.Append(nil, i)); err == nil {
			t.Fatal("a digit was accepted as a module")
		}
	}
	p.set("script", shouting.Script+"//").press("save").want(http.StatusTooManyRequests, "Too many requests")
	wantVersions(s, "unsigned", 1)
}
