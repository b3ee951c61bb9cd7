package clusterconfig

import (
	"reflect"
	"slices"

	"ticketing/config"
)

// A scope says which nodes a setting applies to. Each scope is wider than the one before.
type scope int

const (
	// membership settings identify a node and its data directory, or create the site. They are never copied.
	membership scope = iota + 1
	// machine settings depend on one machine's addresses, files or size. Only a conversion copies them.
	machine
	// inherited settings are copied to new nodes, which may change them.
	inherited
	// shared settings are copied to new nodes, and must be equal on all nodes.
	shared
)

// scopes classifies every setting.
var scopes = map[string]scope{
	"node.id":           membership,
	"cluster.listen":    membership,
	"cluster.advertise": membership,
	"cluster.join":      membership,
	"cluster.token":     membership,
	"cluster.ca":        membership,
	"cluster.cert":      membership,
	"cluster.key":       membership,
	"shards":            membership,
	"operator.email":    membership,
	"operator.password": membership,

	"data":           machine,
	"dev":            machine,
	"http":           machine,
	"admin":          machine,
	"redirect":       machine,
	"tls.cert":       machine,
	"tls.key":        machine,
	"acme.hosts":     machine,
	"acme.email":     machine,
	"acme.directory": machine,
	"acme.account":   machine,
	"cache":          machine,
	"memtable":       machine,
	"memory":         machine,
	"connections":    machine,

	"metrics.token":       inherited,
	"tls.min":             inherited,
	"hsts":                inherited,
	"proxies":             inherited,
	"idle":                inherited,
	"trace.endpoint":      inherited,
	"trace.ratio":         inherited,
	"access":              inherited,
	"log":                 inherited,
	"queue":               inherited,
	"disk.timeout":        inherited,
	"cluster.move_rate":   inherited,
	"cluster.replication": inherited, // the cluster map has the value that counts

	"hosts":                  shared,
	"public.url":             shared,
	"cors.origins":           shared,
	"language":               shared,
	"limits":                 shared,
	"retention":              shared,
	"smtp.url":               shared,
	"smtp.from":              shared,
	"smtp.ca":                shared,
	"signup.strict":          shared,
	"staff.mfa":              shared,
	"password.min":           shared,
	"programs.idle":          shared,
	"oidc.issuer":            shared,
	"oidc.client_id":         shared,
	"oidc.client_secret":     shared,
	"oidc.label":             shared,
	"oidc.providers":         shared,
	"oidc.disable_passwords": shared,
	"oidc.allow":             shared,
	"rules.signed":           shared,
	"rules.module_size":      shared,
	"analyze.keys":           shared,
	"analyze.keep":           shared,
	"webhooks.allow":         shared,
	"models.allow":           shared,
	"models.local":           shared,
	"s3.endpoint":            shared,
	"s3.bucket":              shared,
	"s3.region":              shared,
	"s3.prefix":              shared,
	"s3.access_key":          shared,
	"s3.secret_key":          shared,
	"backup.to":              shared,
	"backup.every":           shared,
	"backup.keep":            shared,
	"backup.recipient":       shared,
}

// field returns the value of a setting, which can be assigned to.
func field(c *config.Config, key string) reflect.Value {
	return reflect.ValueOf(c).Elem().Field(slices.Index(config.Keys(), key))
}

// changedKeys returns the settings in which c differs from base, in the order of the struct.
func changedKeys(c, base config.Config) []string {
	return slices.DeleteFunc(config.Keys(), func(key string) bool {
		a := field(&c, key)
		b := field(&base, key)
		if a.Kind() == reflect.Slice && a.Len() == 0 {
			return b.Len() == 0
		}
		return reflect.DeepEqual(a.Interface(), b.Interface())
	})
}

// defaultsFor returns the settings that [config.Load] gives a node whose file has only c's value of dev.
func defaultsFor(c config.Config) config.Config {
	defaults := config.Default()
	if c.Dev {
		defaults.Limits = 0
	}
	return defaults
}
