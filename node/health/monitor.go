// Package health checks that the parts of a server have worked, and tells the operators when one has not.
//
// One list of checks feeds the overview page, the status command and the metrics. Any node can run the checks, because
// they read only the cluster's state: the services, the nodes' reports, and a [Record] of the latest email and backup.
// The leader of the control service also runs them in the background, and announces each problem until it is solved.
package health

import (
	"context"
	"log/slog"
	"sync"
	"time"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/node/rollout"
)

const (
	// checkInterval is how often the leader runs the checks.
	checkInterval = 30 * time.Second
	// firstCheck is how long after its start a node begins.
	firstCheck = 15 * time.Second
	// checkTimeout limits the checks that wait for other nodes.
	checkTimeout = 3 * time.Second
	// updateTimeout limits an update of the record, or an announcement.
	updateTimeout = 10 * time.Second
)

// Options are what a [Monitor] needs from its node.
type Options struct {
	Record *Record
	Now    func() time.Time
	Log    *slog.Logger
	Leads  func() bool // this node leads the control service

	// Status returns the nodes' reports, the formats, and the faults that no other check describes.
	Status      func(context.Context) (domain.ClusterStatus, error)
	Clustered   bool
	StoppedJobs func() []domain.StoppedJob
	Erasures    func(context.Context) ([]domain.ErasureProgress, error)
	Webhooks    func(context.Context) ([]domain.Webhook, error)
	Credentials func(context.Context) ([]domain.Credential, error)
	Versions    func(context.Context) ([]domain.PluginVersion, error)
	Models      func(context.Context) ([]domain.ModelEndpoint, error)
	ListUsage   func(context.Context) (rollout.ListUsage, error)
	Scripts     func(context.Context) (domain.ScriptMemory, error)
	Tickets     func(context.Context, domain.TicketFilter, domain.Page) (domain.TicketPage, error)
	Queue       func() domain.QueueSettings
	Address     func() Address

	// ProbeMail connects to the SMTP server, and sends nothing. It is nil if email is not configured.
	ProbeMail func(context.Context) error
	// BackupTarget is that of the schedule, or empty if there is none.
	BackupTarget string
	BackupEvery  time.Duration
	// BackupDirectory is empty for a bucket. TemporaryBackups says that it is deleted when the server stops.
	BackupDirectory  string
	TemporaryBackups bool
	// FindBackup returns [io/fs.ErrNotExist] if the destination lacks a backup, and another error if it cannot be
	// reached. It limits its own time, and is nil without a schedule.
	FindBackup func(control.StoredBackup) error
	// CopyDoubt returns why this server may be a copy of another one, or "".
	CopyDoubt func() string
	// ImageOwnership returns the error that keeps the node from finding out who owns the images, and since when.
	ImageOwnership func() (since time.Time, err error)

	// TellChat queues a message, and returns the number of working chats that have it. Repeating a command ID queues
	// nothing more.
	TellChat func(context.Context, domain.AnnounceProblem) (reached int, err error)
	// TranslateChat translates a sentence for the chats. If it is nil, they get English.
	TranslateChat func(sentence string) string
	// ChatDelivery returns the state of that command's message: [domain.DeliveryDelivered] if any chat has accepted it,
	// [domain.DeliveryWaiting] if a working chat has it queued, and otherwise "".
	ChatDelivery func(context.Context, domain.CommandID) (state string, err error)
	// TellByEmail returns nil once the SMTP server has accepted the message for an operator. It limits its own time.
	TellByEmail func(context.Context, domain.HealthMessage) error
}

// A Monitor runs the health checks.
type Monitor struct {
	Options
	started time.Time
	wake    chan struct{} // capacity 1
	email   emailWatch

	// These belong to the goroutine of Run.
	probedAt     time.Time // of the last probe, or of the start
	retestedAt   time.Time
	probed       bool
	probeFailed  bool
	noConnection bool                  // the last probe could not connect
	problems     map[string]*problem   // by key; those that exist or were announced
	deliveries   map[string]*delivery  // by check
	announced    control.Announcements // ahead of the record while that cannot be written, as on a full disk
}

var _ domain.HealthService = (*Monitor)(nil)

// New returns a monitor. Only Run does any work in the background.
func New(o Options) *Monitor {
	return &Monitor{
		Options:    o,
		started:    o.Now(),
		wake:       make(chan struct{}, 1),
		probedAt:   o.Now(),
		problems:   map[string]*problem{},
		deliveries: map[string]*delivery{},
	}
}

// Wake makes Run check at once.
func (m *Monitor) Wake() {
	select {
	case m.wake <- struct{}{}:
	default:
	}
}

// Run stores this node's email results and, while the node leads, announces problems. It returns when ctx ends.
func (m *Monitor) Run(ctx context.Context) {
	for wait := firstCheck; ; wait = m.step(ctx) {
		select {
		case <-time.After(wait):
		case <-m.wake:
		case <-ctx.Done():
			return
		}
	}
}

// step returns the time until the next step.
func (m *Monitor) step(ctx context.Context) time.Duration {
	leads := m.Leads()
	untilProbe := checkInterval
	if leads {
		untilProbe = m.probeMail(ctx)
	}
	m.storeEmailResult(ctx)

	if !leads {
		clear(m.problems)
		clear(m.deliveries)
		m.announced = control.Announcements{}
		return checkInterval
	}
	return min(untilProbe, m.announce(ctx, m.runChecks(ctx)))
}

// CheckHealth implements [domain.HealthService].
func (m *Monitor) CheckHealth(ctx context.Context) domain.HealthReport {
	var checks domain.HealthChecks
	for _, r := range m.runChecks(ctx) {
		checks = append(checks, r.HealthCheck)
	}
	return domain.HealthReport{Healthy: len(checks.Failing()) == 0, Checks: checks}
}

// runChecks runs all checks, in the order in which they are shown.
func (m *Monitor) runChecks(ctx context.Context) []result {
	ctx, cancel := context.WithTimeout(ctx, checkTimeout)
	defer cancel()

	var status domain.ClusterStatus
	var statusErr error
	var backup foundBackup
	var webhooks, credentials, rules, models, lists, notices, jobs result
	var reads sync.WaitGroup
	reads.Go(func() { status, statusErr = m.Status(ctx) })
	reads.Go(func() { backup = m.findBackup() })
	reads.Go(func() { webhooks = m.checkWebhooks(ctx) })
	reads.Go(func() { credentials = m.checkCredentials(ctx) })
	reads.Go(func() { rules = m.checkRules(ctx) })
	reads.Go(func() { models = m.checkModels(ctx) })
	reads.Go(func() { lists = m.checkLists(ctx) })
	reads.Go(func() { notices = m.checkNotices(ctx) })
	reads.Go(func() { jobs = m.checkJobs(ctx) })
	reads.Wait()

	fromStatus := func(name string, check func(*domain.ClusterStatus) result) result {
		if statusErr != nil {
			return unreadable(name)
		}
		return check(&status)
	}
	all := []result{
		{HealthCheck: m.EmailHealth()},
		m.checkBackup(&status, &backup),
		fromStatus(domain.CheckDisk, checkStorage),
		checkAddress(m.Address()),
		fromStatus(domain.CheckCertificate, checkCertificates),
		fromStatus(domain.CheckClock, checkClock),
		fromStatus(domain.CheckProxy, checkProxy),
		webhooks,
		credentials,
		rules,
		models,
		lists,
		notices,
		jobs,
		fromStatus(domain.CheckUpgrade, checkUpgrade),
	}
	if m.Clustered {
		all = append(all, fromStatus(domain.CheckCluster, checkCluster))
	}
	return all
}
