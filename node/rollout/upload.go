package rollout

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/plugins/golden"
)

// resumeAfter is how long an upload may make no progress before the leader resumes it.
const resumeAfter = 30 * time.Second

// uploads tracks the versions that this node is processing.
type uploads struct {
	mu   sync.Mutex
	busy map[domain.Digest]int // held: mu
}

func (u *uploads) begin(d domain.Digest) {
	u.mu.Lock()
	defer u.mu.Unlock()
	if u.busy == nil {
		u.busy = map[domain.Digest]int{}
	}
	u.busy[d]++
}

func (u *uploads) end(d domain.Digest) {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.busy[d]--
	if u.busy[d] == 0 {
		delete(u.busy, d)
	}
}

func (u *uploads) has(d domain.Digest) bool {
	u.mu.Lock()
	defer u.mu.Unlock()
	return u.busy[d] > 0
}

// Upload implements domain.PluginService. A module that is too large or fails the static checks is not stored. Only the
// receiving node checks the size, so a stored module runs on every node, whatever its own limit.
func (m *Controller) Upload(ctx context.Context, c domain.UploadPlugin) (domain.PluginVersion, bool, error) {
	const op = "node.Upload"
	if !c.By.Roles.Has(domain.RoleOperator) {
		return domain.PluginVersion{}, false, domain.Errorf(domain.Forbidden, "Only an operator may upload a plugin.")
	}
	if err := m.checkSize(c.Module); err != nil {
		return domain.PluginVersion{}, false, err
	}
	if _, err := m.engine.Check(c.Module); err != nil {
		return domain.PluginVersion{}, false, domain.Wrap(op, err)
	}
	d := domain.DigestOf(c.Module)
	m.uploads.begin(d)
	defer m.uploads.end(d)
	v, existed, err := m.control.Register(ctx, c)
	if err == nil {
		v, err = m.advance(ctx, v)
	}
	if err == nil && existed {
		_ = m.jobs.RetryJob(ctx, uploadJob(&v).ID) // NotFound, unless this upload has finished a stopped one
	}
	m.explain(&v)
	return v, existed, domain.Wrap(op, err)
}

func (m *Controller) checkSize(module []byte) error {
	if len(module) > m.moduleSize {
		return domain.Errorf(domain.TooLarge,
			"The module is %d bytes; this server accepts at most %d (rules.module_size).", len(module), m.moduleSize)
	}
	return nil
}

// advance moves a version through its remaining states, until it is probed or rejected. Each state is committed before
// the next step begins, so an upload resumes there after a crash. An internal error, such as a shutdown, never rejects
// a version.
func (m *Controller) advance(ctx context.Context, v domain.PluginVersion) (domain.PluginVersion, error) {
	for {
		do := map[domain.VersionState]func(context.Context, *control.Step) error{
			domain.VersionUploaded: m.admit,
			domain.VersionAdmitted: m.compile,
			domain.VersionCompiled: m.probe,
		}[v.State]
		if do == nil || m.waits(&v) {
			return v, nil
		}
		step := control.Step{Name: v.Name, Digest: v.Digest, From: v.State}
		if err := do(ctx, &step); domain.KindOf(err) == domain.Invalid {
			step.To, step.Reason = domain.VersionRejected, because(err)
		} else if err != nil {
			return v, err
		}
		next, err := m.control.Step(ctx, step)
		if err != nil {
			return v, err
		}
		if next.State == v.State {
			return v, domain.Wrap("node.advance", errors.New("the version is stuck in its current state"))
		}
		v = next
	}
}

func (m *Controller) admit(ctx context.Context, s *control.Step) error {
	module, err := m.registry.Module(ctx, s.Digest)
	if err == nil {
		s.Manifest, err = m.engine.Check(module)
	}
	s.To = domain.VersionAdmitted
	return err
}

func (m *Controller) compile(ctx context.Context, s *control.Step) error {
	s.To = domain.VersionCompiled
	return m.engine.Compile(ctx, s.Digest)
}

func (m *Controller) probe(ctx context.Context, s *control.Step) (err error) {
	s.To = domain.VersionProbed
	if s.Golden, err = m.engine.Probe(ctx, s.Digest); err == nil {
		err = golden.Err(s.Golden)
	}
	return err
}

// because describes in one line what is wrong with a module.
func because(err error) string {
	e := new(domain.Error)
	if !errors.As(err, &e) {
		return err.Error()
	}
	var faults []string
	for _, f := range e.Fields {
		faults = append(faults, f.Message)
	}
	return cmp.Or(strings.Join(faults, " "), e.Msg, err.Error()) // an unclassified error has no Msg
}

// ResumeUploads finishes the uploads that were interrupted, such as by a shutdown or a canceled request. A new leader
// resumes all of them at once, because their nodes may be gone. The steps are idempotent, so two nodes may process the
// same version.
func (m *Controller) ResumeUploads(ctx context.Context, all bool) error {
	versions, err := m.control.Versions(ctx)
	if err != nil {
		return err
	}
	for _, v := range versions {
		switch v.State {
		case domain.VersionUploaded, domain.VersionAdmitted, domain.VersionCompiled:
		default:
			continue
		}
		if m.waits(&v) || m.uploads.has(v.Digest) || (!all && m.now().Sub(v.ChangedAt) < resumeAfter) {
			continue
		}
		err = errors.Join(err, m.resumeUpload(ctx, v))
	}
	return err
}

func uploadJob(v *domain.PluginVersion) domain.Job {
	return domain.Job{
		ID:    fmt.Sprintf("plugin-%s-%x", v.Name, v.Digest[:6]),
		Stage: fmt.Sprint(v.State),
		Name:  fmt.Sprintf("The upload of plugin %s (%x)", v.Name, v.Digest[:6]),
	}
}

func (m *Controller) resumeUpload(ctx context.Context, v domain.PluginVersion) error {
	err := m.jobs.RunJob(ctx, uploadJob(&v), func(func(uint64)) (err error) {
		if v, err = m.advance(ctx, v); err == nil {
			m.log.Info("interrupted upload resumed", "plugin", v.Name, "version", v.Version, "state", v.State)
		}
		return err
	}, nil)
	if errors.Is(err, domain.ErrJobStopped) { // the guard has logged it
		return nil
	}
	return err
}

// sweepUploads deletes the chunks of modules that were never registered.
func (m *Controller) sweepUploads(ctx context.Context) error {
	gone, err := m.control.SweepUploads(ctx, m.now())
	if gone > 0 {
		m.log.Info("deleted chunks of unregistered modules", "modules", gone)
	}
	return err
}
