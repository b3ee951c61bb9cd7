package node

import (
	"context"
	"slices"

	"github.com/prometheus/client_golang/prometheus"

	"ticketing/actors/control/placement"
	"ticketing/actors/hooks"
	"ticketing/domain"
	"ticketing/internal/delivery/mail"
	"ticketing/node/backup"
	"ticketing/node/health"
)

// Releases before format 10 kept parts of the health record and the catalog of scheduled backups in these files.
const (
	healthFile  = "health.json"
	catalogFile = "backups.json"
)

// openHealth creates the health monitor and the backup schedule, which share a record. Both run once the gateway
// exists.
func (n *Node) openHealth() (err error) {
	content, _ := readFile(n.opts.FS, n.cfg.Data, healthFile) // it usually does not exist
	record := health.NewRecord(n.control, n.opts.Now, content)

	webhooks := hooks.NewClient(n.sys)
	options := health.Options{
		Record:         record,
		Now:            n.opts.Now,
		Log:            n.log,
		Leads:          n.leadsControl,
		Status:         n.statusForHealth,
		Clustered:      n.cfg.Clustered(),
		StoppedJobs:    n.jobs.StoppedJobs,
		Erasures:       n.readModel.ContentErasures,
		Webhooks:       webhooks.Webhooks,
		Versions:       n.control.Versions,
		ListUsage:      n.rules.ListUsage,
		Scripts:        n.rules.ScriptMemory,
		Tickets:        n.readModel.Tickets,
		Queue:          func() domain.QueueSettings { return n.site.Site().QueueSettings() },
		Address:        func() health.Address { return n.publicAddress(n.listenAddress()) },
		BackupEvery:    n.cfg.BackupEvery,
		CopyDoubt:      n.ownership.Doubt,
		ImageOwnership: n.images.OwnershipFailure,
		TellChat:       webhooks.AnnounceProblem,
		ChatDelivery:   webhooks.ProblemDelivery,
		Credentials: func(ctx context.Context) ([]domain.Credential, error) {
			return n.gateway.Credentials(ctx)
		},
		Models: func(ctx context.Context) ([]domain.ModelEndpoint, error) {
			return n.models.Service.ModelEndpoints(ctx)
		},
		TranslateChat: func(sentence string) string {
			return n.gateway.StaffLanguage().Say(sentence)
		},
		TellByEmail: func(ctx context.Context, message domain.HealthMessage) error {
			return n.gateway.SendHealthEmail(ctx, message)
		},
	}

	if n.cfg.BackupTo != "" {
		oldCatalog, _ := readFile(n.opts.FS, n.cfg.Data, catalogFile) // it usually does not exist
		n.schedule, err = backup.NewSchedule(backup.ScheduleOptions{
			Config:     n.cfg,
			Cluster:    n.record.Cluster,
			Record:     record,
			Leads:      n.leadsControl,
			Write:      n.writeScheduledBackup,
			Now:        n.opts.Now,
			Log:        n.log,
			OldCatalog: oldCatalog,
			Ownership:  n.ownership,
			Finished:   func() { n.health.Wake() },
		})
		if err != nil {
			return err
		}
		options.BackupTarget = n.schedule.Target()
		options.FindBackup = n.schedule.Find
		options.BackupDirectory = n.backupDirectory()
		options.TemporaryBackups = n.hasTemporaryBackups()
	}

	mailer, sendsEmail := n.mail.(*mail.Mailer)
	if sendsEmail {
		options.ProbeMail = mailer.Check
	}
	n.health = health.New(options)
	if sendsEmail {
		mailer.Observe(n.health)
	}
	return nil
}

// checkHealth runs the health checks for the admin socket, which is also open during startup.
func (n *Node) checkHealth(ctx context.Context) (domain.HealthReport, error) {
	if !n.healthStarted.Load() {
		return domain.HealthReport{}, errStarting
	}
	return n.health.CheckHealth(ctx), nil
}

// statusForHealth returns the cluster status without the faults that have checks of their own. A standalone node leaves
// out its shards, whose sizes are expensive to measure.
func (n *Node) statusForHealth(ctx context.Context) (domain.ClusterStatus, error) {
	if !n.cfg.Clustered() {
		free, total := diskSpace(n.cfg.Data)
		self := domain.NodeStatus{
			Node:             n.name,
			Alive:            true,
			DiskFree:         free,
			DiskTotal:        total,
			DiskFull:         n.store.Full(),
			CertificateError: n.lateCertificates(),
			ProxyError:       n.proxyError(),
		}
		self.DamagedFiles = n.damagedFiles()
		self.PurgeError = n.purgeError()
		self.ClockError = n.clockError()
		return domain.ClusterStatus{
			Format: n.Format(),
			Common: n.formats().Newest,
			Nodes:  []domain.NodeStatus{self},
		}, nil
	}

	s, err := n.nodesAndShards(ctx)
	covered := placement.ResourceFaults(s.Nodes)
	s.Faults = slices.DeleteFunc(s.Faults, func(fault string) bool { return slices.Contains(covered, fault) })
	return s, err
}

// proxyError describes a misconfigured reverse proxy in front of this node, or returns "".
func (n *Node) proxyError() string {
	if !n.healthStarted.Load() { // the gateway may not exist yet
		return ""
	}
	return n.gateway.ProxyError()
}

var (
	healthFailing = prometheus.NewDesc("ticketing_health_check_failing",
		"Whether a health check fails (1) or not (0). A check whose state is unknown has no value.",
		[]string{"check"}, nil)
	backupVerifiedAt = prometheus.NewDesc("ticketing_backup_verified_timestamp_seconds",
		"Time at which the newest verified scheduled backup began, as a Unix timestamp; 0 if there is none or it is "+
			"missing. It has no value while the destination cannot be checked.", nil, nil)
)

func (c collector) health(out chan<- prometheus.Metric) {
	for _, check := range c.n.health.CheckHealth(c.n.life).Checks {
		failing := 0.0
		if check.State == domain.HealthFailing {
			failing = 1
		}
		if check.State != domain.HealthUnknown {
			out <- prometheus.MustNewConstMetric(healthFailing, prometheus.GaugeValue, failing, check.Name)
		}
	}

	last, known := c.n.health.FindLastBackup()
	if !known {
		return
	}
	verified := 0.0
	if !last.IsZero() {
		verified = float64(last.Unix())
	}
	out <- prometheus.MustNewConstMetric(backupVerifiedAt, prometheus.GaugeValue, verified)
}
