package health

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/node/rollout"
)

// A world is the state of a healthy cluster, which a test can break, and the announcements that it has received.
type world struct {
	t           *testing.T
	now         time.Time
	record      control.HealthRecord
	file        []byte
	status      domain.ClusterStatus
	webhooks    []domain.Webhook
	credentials []domain.Credential
	versions    []domain.PluginVersion
	models      []domain.ModelEndpoint
	lists       rollout.ListUsage
	jobs        []domain.StoppedJob
	erasures    []domain.ErasureProgress
	smtp        error
	outage      error
	hasChat     bool
	chatDown    bool // the chat queues messages, and delivers none
	emailErr    error
	lookup      error // of the last backup
	doubt       string
	loseNext    bool // the next update of the record fails

	seen   map[domain.CommandID]bool
	told   []string
	text   string // of the last message
	emails int    // attempts
}

func newWorld(t *testing.T) *world {
	return &world{t: t, now: time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC), hasChat: true,
		seen: map[domain.CommandID]bool{}, status: domain.ClusterStatus{Format: 12, Common: 12,
			Nodes: []domain.NodeStatus{{Node: "n1", Alive: true, DiskFree: 5 << 30, DiskTotal: 10 << 30}}}}
}

func (w *world) Health() control.HealthRecord { return w.record }

func (w *world) UpdateHealth(_ context.Context, change control.HealthRecord) error {
	if w.loseNext {
		w.loseNext = false
		return errors.New("the leader has changed")
	}
	w.record.Email.DiscardIfFuture(w.now)
	w.record.Merge(change)
	return nil
}

func (w *world) tell(label, text string, solved bool) {
	if solved {
		label += " solved"
	}
	w.told = append(w.told, label)
	w.text = text
}

// leader starts a node that leads.
func (w *world) leader() *Monitor {
	now := func() time.Time { return w.now }
	record := NewRecord(w, now, w.file)
	return New(Options{Record: record, Now: now, Log: slog.New(slog.DiscardHandler),
		Leads: func() bool { return true }, Clustered: true,
		Status:      func(context.Context) (domain.ClusterStatus, error) { return w.status, w.outage },
		Webhooks:    func(context.Context) ([]domain.Webhook, error) { return w.webhooks, w.outage },
		Credentials: func(context.Context) ([]domain.Credential, error) { return w.credentials, w.outage },
		Versions:    func(context.Context) ([]domain.PluginVersion, error) { return w.versions, w.outage },
		Models:      func(context.Context) ([]domain.ModelEndpoint, error) { return w.models, w.outage },
		ListUsage:   func(context.Context) (rollout.ListUsage, error) { return w.lists, w.outage },
		Scripts:     func(context.Context) (domain.ScriptMemory, error) { return domain.ScriptMemory{}, w.outage },
		StoppedJobs: func() []domain.StoppedJob { return w.jobs },
		Erasures:    func(context.Context) ([]domain.ErasureProgress, error) { return w.erasures, nil },
		Queue:       new(domain.Site).QueueSettings,
		Address:     func() Address { return Address{URL: "https://forum.example.org"} },
		Tickets: func(context.Context, domain.TicketFilter, domain.Page) (domain.TicketPage, error) {
			return domain.TicketPage{}, nil
		},
		FindBackup:     func(control.StoredBackup) error { return w.lookup },
		CopyDoubt:      func() string { return w.doubt },
		ImageOwnership: func() (time.Time, error) { return time.Time{}, nil },
		ProbeMail:      func(context.Context) error { return w.smtp },
		TellChat: func(_ context.Context, p domain.AnnounceProblem) (int, error) {
			if !w.hasChat {
				return 0, nil
			}
			if len([]rune(p.Message)) >= domain.MaxProblemMessage || strings.Contains(p.Message, "SECRET") {
				w.t.Errorf("the chat gets %q", p.Message)
			}
			if !w.seen[p.ID] && !w.chatDown {
				w.seen[p.ID] = true
				w.tell("chat: "+p.Check, p.Message, p.Solved)
			}
			return 1, nil
		},
		ChatDelivery: func(_ context.Context, id domain.CommandID) (string, error) {
			if w.seen[id] {
				return domain.DeliveryDelivered, nil
			}
			return domain.DeliveryWaiting, nil
		},
		TellByEmail: func(_ context.Context, message domain.HealthMessage) error {
			w.emails++
			if w.emailErr == nil {
				w.tell("email", strings.Join(message.Sentences, " "), message.Solved)
			}
			return w.emailErr
		}})
}

// run lets a monitor work for a time, and compares the announcements that it has made.
func (w *world) run(m *Monitor, d time.Duration, want ...string) {
	w.t.Helper()
	for end := w.now.Add(d); w.now.Before(end); {
		w.now = w.now.Add(m.step(w.t.Context()))
	}
	if !slices.Equal(w.told, want) {
		w.t.Fatalf("announced %q, want %q", w.told, want)
	}
	w.told = nil
}

func failingWebhook(n uint64, at time.Time) domain.Webhook {
	return domain.Webhook{ID: domain.NewID(0, at, n), URL: "https://hooks.example.org/TOKEN",
		WebhookSpool: domain.WebhookSpool{FailingAt: at, Failure: "SECRET"}}
}

func TestEachProblemHasARemedyAndIsAnnouncedOnce(t *testing.T) {
	for name, cause := range map[string]func(*world){
		domain.CheckEmail:       func(w *world) { w.smtp = errors.New("SECRET") },
		domain.CheckDisk:        func(w *world) { w.status.Nodes[0].DiskFree = 900 << 20 },
		domain.CheckCertificate: func(w *world) { w.status.Nodes[0].CertificateError = "SECRET" },
		domain.CheckClock:       func(w *world) { w.status.Nodes[0].ClockError = "SECRET" },
		domain.CheckProxy:       func(w *world) { w.status.Nodes[0].ProxyError = "SECRET" },
		domain.CheckWebhooks:    func(w *world) { w.webhooks = []domain.Webhook{failingWebhook(1, w.now)} },
		domain.CheckCredentials: func(w *world) {
			w.credentials = []domain.Credential{{Kind: domain.CredentialKey, Pause: domain.Pause{Departure: domain.HolderBanned}}}
		},
		domain.CheckJobs:    func(w *world) { w.jobs = []domain.StoppedJob{{Cause: "SECRET"}} },
		domain.CheckUpgrade: func(w *world) { w.status.Format = 11 },
		domain.CheckCluster: func(w *world) { w.status.Faults = []string{"SECRET"} },
		domain.CheckLists: func(w *world) {
			w.lists = rollout.ListUsage{Needed: 2, Share: 1, Lists: []rollout.ListSize{{Name: "SECRET", Size: 2}}}
		},
		domain.CheckModels: func(w *world) {
			w.models = []domain.ModelEndpoint{{Name: "guard", Status: domain.ModelStatus{CircuitOpen: true}}}
			w.models[0].Enabled = true
		},
		domain.CheckRules: func(w *world) {
			w.versions = []domain.PluginVersion{{Name: "spam", State: domain.VersionQuarantined, Reason: "SECRET"}}
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			m := w.leader()
			w.run(m, time.Hour)
			if report := m.CheckHealth(t.Context()); !report.Healthy {
				t.Fatalf("%+v", report)
			}

			cause(w)
			w.run(m, 25*time.Hour, "chat: "+name)
			w.run(w.leader(), 25*time.Hour)

			report := m.CheckHealth(t.Context())
			failing := report.Checks.Failing()
			if report.Healthy || len(failing) != 1 || failing[0].Name != name || failing[0].Remedy == "" ||
				failing[0].Detail == "" || strings.Contains(failing[0].Detail, "TOKEN") {
				t.Fatalf("%+v", failing)
			}
		})
	}
}

func TestAnnouncementUsesAChannelThatWorks(t *testing.T) {
	w := newWorld(t)
	w.hasChat = false
	m := w.leader()
	w.status.Nodes[0].ProxyError = "unlisted"
	w.run(m, time.Minute, "email")

	m.EmailFailed("554 refused", false)
	w.status.Nodes[0].CertificateError = "expires"
	w.run(m, time.Hour, "email")
	w.wantText("certificate")

	w.hasChat = true
	w.run(m, time.Minute, "chat: email")
}

func TestSuccessorDoesNotRepeatAnUnrecordedAnnouncement(t *testing.T) {
	w := newWorld(t)
	w.status.Nodes[0].DiskFree = 0
	w.loseNext = true
	w.run(w.leader(), 3*time.Second, "chat: disk")
	w.run(w.leader(), time.Hour)
}

func TestBriefProblemsAreNotAnnounced(t *testing.T) {
	w := newWorld(t)
	m := w.leader()
	m.EmailFailed("421 try again", false)
	m.step(t.Context())
	w.now = w.now.Add(10 * time.Second)
	m.EmailSent()

	w.status.Faults = []string{"Node n2 is unreachable."}
	w.run(m, 2*time.Minute)
	w.status.Faults = nil
	w.run(m, time.Hour)
}

func TestProblemIsAnnouncedAgainOnlyAfterItWasSolved(t *testing.T) {
	w := newWorld(t)
	m := w.leader()
	disk := &w.status.Nodes[0]
	disk.DiskFree = 0
	w.run(m, time.Minute, "chat: disk")

	for range 3 {
		disk.DiskFree = 2 << 30
		w.run(m, 10*time.Minute)
		disk.DiskFree = 0
		w.run(m, 10*time.Minute)
	}

	w.outage = domain.Errorf(domain.Unavailable, "There is no leader.")
	w.run(m, 5*time.Hour)
	w.outage = nil
	w.run(m, time.Minute)

	disk.DiskFull = true
	w.run(m, time.Minute, "chat: disk")

	*disk = domain.NodeStatus{Node: "n1", Alive: true, DiskFree: 2 << 30, DiskTotal: 10 << 30}
	w.run(m, 3*time.Hour, "chat: disk solved")
	disk.DiskFree = 0
	w.run(m, time.Minute, "chat: disk")
}

func TestEachWebhookIsItsOwnProblem(t *testing.T) {
	w := newWorld(t)
	m := w.leader()
	paused := failingWebhook(1, w.now)
	paused.OffSince = w.now
	paused.OffReason = domain.WebhookOffByOperator
	w.webhooks = []domain.Webhook{paused}
	w.run(m, time.Hour)

	w.webhooks = append(w.webhooks, failingWebhook(2, w.now), failingWebhook(3, w.now))
	w.run(m, time.Hour, "chat: webhooks")
	w.webhooks = append(w.webhooks, domain.Webhook{ID: domain.NewID(0, w.now, 4), URL: "https://example.org",
		OffSince: w.now, OffReason: "This server was restored from a backup."})
	w.run(m, time.Hour, "chat: webhooks")
}

func TestConnectionDisprovesOnlyAFailureToConnect(t *testing.T) {
	w := newWorld(t)
	m := w.leader()
	wantState := func(m *Monitor, want domain.HealthState) {
		t.Helper()
		if got := m.EmailHealth(); got.State != want {
			t.Fatalf("got %+v, want %s", got, want)
		}
	}
	w.run(m, time.Hour)
	wantState(m, domain.HealthUnknown)

	m.EmailSent()
	w.smtp = errors.New("connection refused")
	w.run(m, 6*time.Minute, "chat: email")
	wantState(w.leader(), domain.HealthFailing)

	w.smtp = nil
	m = w.leader()
	w.run(m, time.Minute, "chat: email solved")
	wantState(m, domain.HealthOK)

	m.EmailFailed("554 relay access denied", false)
	w.run(m, time.Hour, "chat: email")
	wantState(m, domain.HealthFailing)
}

func TestProbesAreFrequentOnlyWithoutAConnection(t *testing.T) {
	for cause, want := range map[error]int{errors.New("421 busy"): 2,
		&net.OpError{Op: "dial", Err: errors.New("connection refused")}: 20} {
		w := newWorld(t)
		m := w.leader()
		probes := 0
		m.ProbeMail = func(context.Context) error { probes++; return cause }
		began := w.now
		m.EmailFailed("the first failure", true)

		w.run(m, 10*time.Minute, "chat: email")
		if got := m.EmailHealth(); probes != want || !got.At.Equal(began) || got.Detail != cause.Error() {
			t.Errorf("%d probes, want %d: %+v", probes, want, got)
		}
	}
}

// Format 8 kept the whole record in a file, and format 9 the times of the announcements.
func TestFileOfAnEarlierReleaseIsRead(t *testing.T) {
	for name, inControl := range map[string]control.Announcements{
		"format 8": {},
		"format 9": {Version: 3, Problems: []string{"disk/n1"}},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.status.Nodes[0].DiskFree = 0
			w.record.Announced = inControl
			w.file = []byte(`{"Announced": {"Version": 3, "Problems": ["disk/n1"],
				"DeliveredAt": {"disk": "2026-02-28T00:00:00Z"}}}`)
			w.run(w.leader(), time.Minute)

			w.status.Nodes[0].ProxyError = "unlisted"
			w.run(w.leader(), time.Minute, "chat: proxy")

			clear(w.seen)
			w.file = nil // another node leads
			w.run(w.leader(), time.Minute)
		})
	}
}

func TestBackupCheck(t *testing.T) {
	w := newWorld(t)
	m := w.leader()
	if got := backupCheck(m); got.State != domain.HealthOff || got.Remedy == "" {
		t.Fatalf("%+v", got)
	}

	m.BackupTarget = "here"
	m.BackupEvery = 24 * time.Hour
	start := w.now
	last := control.StoredBackup{At: start, Location: "/backups/one"}
	warned := last
	warned.Warning = "An old backup could not be deleted."
	for _, tc := range []struct {
		name   string
		after  time.Duration
		record control.BackupRecord
		want   domain.HealthState
	}{
		{"none yet", time.Hour, control.BackupRecord{}, domain.HealthUnknown},
		{"never", 7 * time.Hour, control.BackupRecord{}, domain.HealthFailing},
		{"for other settings", 0, control.BackupRecord{Target: "there", Last: last}, domain.HealthUnknown},
		{"running", 25 * time.Hour, control.BackupRecord{Target: "here", Last: last, Attempts: 1}, domain.HealthOK},
		{"late", 31 * time.Hour, control.BackupRecord{Target: "here", Last: last}, domain.HealthFailing},
		{"crashing", 0, control.BackupRecord{Target: "here", Last: last, Attempts: 4}, domain.HealthFailing},
		{"failed", 0, control.BackupRecord{Target: "here", Last: last, Error: "no space"}, domain.HealthFailing},
		{"warning", 0, control.BackupRecord{Target: "here", Last: warned}, domain.HealthFailing},
	} {
		w.now = start.Add(tc.after)
		w.record.Backup = tc.record
		if got := backupCheck(m); got.State != tc.want {
			t.Errorf("%s: %+v", tc.name, got)
		}
	}
}

func backupCheck(m *Monitor) result {
	return m.checkBackup(new(domain.ClusterStatus), new(m.findBackup()))
}
