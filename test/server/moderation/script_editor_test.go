package moderation_test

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
)

// The subtests share a server, because each server compiles the JavaScript engine.
func TestEditorWithoutJavaScript(t *testing.T) {
	t.Parallel()
	site := startScriptEditor(t).site
	for name, test := range map[string]func(*testing.T, *scriptPage){
		"mistakes": testMistakes, "templates": testTemplates,
		"concurrent changes": testConcurrentChanges, "command line": testCommandLine,
		"first script": testFirstScript,
	} {
		t.Run(name, func(t *testing.T) { test(t, (&scriptPage{t: t, site: site}).open(draftPath)) })
	}
}

func TestStoryScriptFromSampleToShadow(t *testing.T) {
	t.Parallel()
	p := startScriptEditor(t)

	// The name is also a segment of the editor's own paths.
	p = p.write("scripts", shouting).set("text", "STOP IT").press("try")
	p.shows(200, "Verdict hold", "Labels caps", "length 7", "Fuel")
	p = p.set("text", "fine", "expect", "reject").press("add-test")
	p.shows(200, "1 of 2 failed", `fail fine Expected action "reject", got action "none"`)
	p.press("shadow").shows(400, "Nothing was saved, because 1 test failed.")
	p.hasVersions("scripts", 0)

	p = p.set("tests", strings.Replace(p.form.Get("tests"), "reject", "none", 1)).press("test").shows(200, "2 passed")
	p.press("backtest").shows(200, "Backtest of scripts v1", `"least": 5`)
	p.open("/plugins/scripts").shows(200, "Edit script").open("/plugins/scripts/try").shows(200, "Test content")
	again := p.open(draftPath+"?plugin=scripts").shows(200, "Based on v1.")
	if again.project() != p.project() {
		t.Errorf("the stored version has\n%+v\nwant\n%+v", again.project(), p.project())
	}
	again.press("shadow").shows(200, "testing v1")
	again.press("shadow").shows(200, "testing v1") // as after a lost response
	p.hasVersions("scripts", 1)
	rule := must(p.site.Operator.Rule(t.Context(), "scripts"))
	if rule.Shadow == nil || !strings.Contains(string(rule.Shadow.Config), "least") {
		t.Errorf("the shadow is %+v", rule.Shadow)
	}
}

func testFirstScript(t *testing.T, p *scriptPage) {
	p = p.open(draftPath+"?template=blank").set("name", "first", "text", "hello").press("try").shows(200, "no objection")
	p = p.set("expect", "hold").press("add-test").set("text", "again", "expect", "reject").press("add-test")
	p.shows(200, "2 of 2 failed", "Accept this result", "Remove")
	p.press("remove-test:unknown").shows(400, "This test has changed.")
	p = p.press("accept-test:hello").shows(200, "1 of 2 failed").press("remove-test:again").shows(200, "1 passed")
	const description = `Objects to "nothing".`
	p.request(http.MethodPost, savePath, p.set("description", description, "do", "save").form.Encode()).shows(200)
	if got := p.hasVersions("first", 1)[0].Manifest.Description; got != description {
		t.Errorf("the description is %q", got)
	}
}

func testMistakes(t *testing.T, p *scriptPage) {
	p = p.write("mistakes", shouting).set("text", "hello")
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
		wrong.press("try").shows(c.status, c.want)
		wrong.press("save").shows(400, c.want)
	}
	p.set("days", "many").press("try").shows(400, "Enter a whole number")
	p.set("tests", "{", "expect", "hold").press("add-test").shows(400, "The tests must be a JSON list")
	p.set("name", "Not a name").press("save").shows(400, "A plugin name must be")
	p.set("name", `x"/..`).press("download").shows(400, "A plugin name must be")
	p.write("spam", shouting).press("save").shows(400, "A plugin named spam already exists.")
	p.hasVersions("mistakes", 0)
	for _, query := range []string{"plugin=spam", "plugin=unknown", "plugin=spam&version=v9", "template=unknown"} {
		p.open(draftPath + "?" + query).shows(http.StatusNotFound)
	}
	if strings.Contains(p.open("/plugins/spam").text, "Edit script") {
		t.Error("a plugin in C offers the script editor")
	}
}

func testTemplates(t *testing.T, p *scriptPage) {
	list := p.open("/plugins/scripts/new")
	list.shows(200, "Starter script", "personal-data")
	for _, template := range must(p.site.Node.Services().Scripts.Templates()) {
		list.shows(200, template.Description)
		p.open(draftPath+"?template="+template.Name).press("test").shows(200, " passed pass ")
	}
}

func testConcurrentChanges(t *testing.T, p *scriptPage) {
	p.write("shared", shouting).press("save").shows(200, "This rule is off")
	opened := p.open(draftPath + "?plugin=shared")
	opened.set("script", shouting.Script+"// theirs").press("shadow").shows(200, "testing v2")

	ours := opened.set("script", shouting.Script+"// ours", "idempotency_key", "second-operator")
	refused := ours.press("shadow").shows(http.StatusPreconditionFailed, "Changes in v2", "// theirs", "replaces v2")
	p.hasVersions("shared", 2)
	refused.press("shadow").shows(200, "testing v3")

	// Someone starts a shadow of an older version, so there is no new version to notice.
	opened = p.open(draftPath + "?plugin=shared")
	first := p.hasVersions("shared", 3)[0].Digest.String()
	p.open(draftPath+"?plugin=shared&version="+first).shows(200, "The newest version is v3.").press("shadow")
	opened.press("shadow").shows(http.StatusPreconditionFailed, "v1 has become the shadow").
		press("shadow").shows(200, "testing v3")
}

// A downloaded project builds with the command line's code, and the pushed module opens in the editor unchanged.
func testCommandLine(t *testing.T, p *scriptPage) {
	p = p.write("travels", shouting)
	archive := p.set("manifest", shouting.Manifest).press("download").shows(200).body
	dir := t.TempDir()
	if err := os.CopyFS(dir, must(zip.NewReader(bytes.NewReader(archive), int64(len(archive))))); err != nil {
		t.Fatal(err)
	}
	dir = filepath.Join(dir, "travels")
	if types := must(fs.Glob(os.DirFS(dir), "*.d.ts")); len(types) == 0 {
		t.Error("the project has no type declarations")
	}
	module := must(os.ReadFile(must(authoring.Build(t.Context(), dir)).Path))
	if _, _, err := p.site.Operator.Upload(t.Context(), "travels", module); err != nil {
		t.Fatal(err)
	}
	opened := p.open(draftPath + "?plugin=travels")
	if opened.project() != p.project() {
		t.Errorf("the pushed version has %+v", opened.project())
	}
	opened.press("save").shows(200, "This rule is off").hasVersions("travels", 1)

	const warning = "its code may differ from these files"
	if strings.Contains(opened.text, warning) {
		t.Error("the editor warns about a module that it can rebuild")
	}
	altered := bytes.Replace(module, []byte("MAX_SCORE = 10000"), []byte("MAX_SCORE = 20000"), 1) // not in the script
	if _, _, err := p.site.Operator.Upload(t.Context(), "travels", altered); err != nil {
		t.Fatal(err)
	}
	p.open(draftPath+"?plugin=travels").shows(200, "Based on v2.", warning)
}

// A server that requires signatures runs no script from the editor, and limits saving like uploading.
func TestEditorFollowsUploadPolicy(t *testing.T) {
	t.Parallel()
	p := startScriptEditor(t, func(c *config.Config) { c.RulesSigned, c.Limits = true, 1 }).write("unsigned", shouting)
	p.press("try").shows(http.StatusForbidden, "runs only signed plugins")
	p.press("test").shows(http.StatusForbidden, "runs only signed plugins")
	p = p.press("shadow").shows(http.StatusConflict, "saved as v1, but cannot run", "waits for the signature")
	if v := p.hasVersions("unsigned", 1)[0]; v.State != domain.VersionAdmitted {
		t.Errorf("the version is %s", v.State)
	}
	for i := range 9 { // refused uploads count as well
		if _, _, err := p.site.Operator.Upload(t.Context(), "other", fmt.Append(nil, i)); err == nil {
			t.Fatal("a digit was accepted as a module")
		}
	}
	p.set("script", shouting.Script+"//").press("save").shows(http.StatusTooManyRequests, "Too many requests")
	p.hasVersions("unsigned", 1)
}
