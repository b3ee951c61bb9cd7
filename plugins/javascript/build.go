package javascript

import (
	"bytes"
	_ "embed"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/plugins/abi"
)

// ScriptFile is the name of a script, in a plugin's directory and in error messages.
const ScriptFile = "rule.js"

// MaxScript is the maximum size of a script in bytes. The default startup fuel parses that much typical code.
const MaxScript = 1 << 20

const (
	projectSection  = "ticketing.project"
	licensesSection = "licenses"
)

//go:embed engine/LICENSE
var licenses []byte

// A Source is the input of [Build].
type Source struct {
	// Project has the script, and the files that [Project] returns with it.
	Project domain.ScriptProject
	// Manifest is made from those files, as by [abi.ReadManifest].
	Manifest []byte
	// Lines has the origin of each line of a generated script, such as "rule.ts:12". Errors show it instead of the line.
	Lines []string
}

// projectFiles is the contents of the project section. The script is only in the payload.
type projectFiles struct {
	Manifest string `json:"manifest"`
	Tests    string `json:"tests"`
	Config   string `json:"config"`
}

// Build returns the module for a script. If the manifest omits fields or capabilities, Build declares those that the
// script uses. It does not parse the script: the host finds syntax errors when it starts the module. The same source
// always gives the same bytes. Errors are Invalid.
func Build(s Source) ([]byte, error) {
	script := s.Project.Script
	if len(script) > MaxScript {
		return nil, domain.InvalidField("script", "The script has %d bytes; at most %d are allowed. %s", len(script),
			MaxScript, sizeAdvice(script))
	}
	if before, _, found := strings.Cut(script, "\x00"); found {
		return nil, domain.InvalidField("script", `%s:%d: The script contains a null character; write it as \0.`,
			ScriptFile, 1+strings.Count(before, "\n"))
	}
	manifest, declared, err := declare(s.Manifest, script)
	if err != nil {
		return nil, err
	}
	code := runtimeFor(script) + globalsFor(script) + casingFor(script) + "\x00" + script
	payload := slices.Concat(declared.metadata(s.Lines), []byte("\x00"+code+"\x00"))
	if len(payload) > maxPayload {
		return nil, domain.InvalidField("script", "The script has too many lines.")
	}
	module := appendCustom(link(payload, declared.capabilities), licensesSection, licenses)
	module = appendCustom(module, projectSection,
		mustJSON(projectFiles{s.Project.Manifest, s.Project.Tests, s.Project.Config}))
	return abi.AppendManifest(module, manifest)
}

// Project returns the files from which a module was built, also if that was done by another release. It returns false
// if the module is not a script. It does not check that the module's code runs those files.
func Project(module []byte) (domain.ScriptProject, bool) {
	var files *projectFiles
	var parts [][]byte
	for _, s := range sections(module) {
		if s.id == dataSection {
			parts = bytes.SplitN(lastSegment(s.body), []byte{0}, 4)
		}
		name, contents := vector(s.body)
		if s.id == customSection && string(name) == projectSection && json.Unmarshal(contents, &files) != nil {
			return domain.ScriptProject{}, false
		}
	}
	if files == nil || len(parts) != 4 {
		return domain.ScriptProject{}, false
	}
	return domain.ScriptProject{
		Script:   string(parts[2]),
		Manifest: files.Manifest,
		Tests:    files.Tests,
		Config:   files.Config,
	}, true
}

func mustJSON(v any) []byte {
	b, err := json.Marshal(v)
	if err != nil {
		panic(fmt.Sprintf("javascript: encoding %T: %v", v, err))
	}
	return b
}
