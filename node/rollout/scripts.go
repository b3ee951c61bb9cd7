package rollout

import (
	"context"
	"encoding/json"
	"io/fs"
	"slices"

	"ticketing/domain"
	"ticketing/plugins/abi"
	"ticketing/plugins/authoring"
	"ticketing/plugins/host"
	"ticketing/plugins/javascript"
	"ticketing/plugins/sdk"
)

// starterName is the plugin name with which the editor opens the starter project.
const starterName = "my-rule"

// Scripts implements [domain.ScriptService] with the code behind the plugin commands, so that the editor and the
// command line build the same module from the same files.
type Scripts struct {
	rules    *Controller
	host     *host.Host
	limiter  *trialLimiter
	examples fs.FS
}

var _ domain.ScriptService = (*Scripts)(nil)

// NewScripts returns a node's script service. Unsaved scripts run in sandboxes of the given host.
// examples has a directory for each template besides the starter, and may be nil.
func NewScripts(c *Controller, h *host.Host, examples fs.FS) *Scripts {
	return &Scripts{rules: c, host: h, examples: examples, limiter: newTrialLimiter()}
}

// Templates implements domain.ScriptService.
func (s *Scripts) Templates() ([]domain.ScriptTemplate, error) {
	const op = "rollout.ScriptTemplates"
	files, err := authoring.ScriptFiles(starterName)
	if err != nil {
		return nil, domain.Wrap(op, err)
	}
	projects, err := s.readExamples()
	if err != nil {
		return nil, domain.Wrap(op, err)
	}
	projects = slices.Insert(projects, 0, domain.ScriptProject{
		Script:   string(files[javascript.ScriptFile]),
		Manifest: string(files[abi.ManifestFile]),
		Tests:    string(files[abi.GoldenFile]),
		Config:   string(files[abi.ConfigFile]),
	})
	templates := make([]domain.ScriptTemplate, len(projects))
	for i, p := range projects {
		var m domain.Manifest
		if err := json.Unmarshal([]byte(p.Manifest), &m); err != nil {
			return nil, domain.Wrap(op, err)
		}
		templates[i] = domain.ScriptTemplate{Name: m.Name, Description: m.Description, Project: p}
	}
	return templates, nil
}

func (s *Scripts) readExamples() ([]domain.ScriptProject, error) {
	if s.examples == nil {
		return nil, nil
	}
	dirs, err := fs.ReadDir(s.examples, ".")
	if err != nil {
		return nil, err
	}
	projects := make([]domain.ScriptProject, len(dirs))
	for i, d := range dirs {
		dir, err := fs.Sub(s.examples, d.Name())
		if err != nil {
			return nil, err
		}
		if projects[i], err = authoring.ReadScriptProject(dir); err != nil {
			return nil, err
		}
	}
	return projects, nil
}

// Declarations implements domain.ScriptService.
func (s *Scripts) Declarations() string { return sdk.Declarations() }

// Files implements domain.ScriptService.
func (s *Scripts) Files(name string, p domain.ScriptProject) (map[string][]byte, error) {
	files, err := authoring.ProjectFiles(name, p)
	return files, domain.Wrap("rollout.ScriptFiles", err)
}

// Build implements domain.ScriptService.
func (s *Scripts) Build(p domain.ScriptProject) ([]byte, error) { return authoring.BuildScript(p) }

// IsScript implements domain.ScriptService.
func (s *Scripts) IsScript(m domain.Manifest) bool { return javascript.IsScript(m) }

// Source implements domain.ScriptService.
func (s *Scripts) Source(ctx context.Context, version domain.Digest) (domain.ScriptProject, error) {
	module, err := s.rules.control.Module(ctx, version)
	if err != nil {
		return domain.ScriptProject{}, domain.Wrap("rollout.ScriptSource", err)
	}
	p, ok := javascript.Project(module)
	if !ok {
		return p, domain.Errorf(domain.NotFound, "This version was not written in JavaScript, so it has no script to edit.")
	}
	return p, nil
}
