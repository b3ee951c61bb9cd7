package config

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"

	"github.com/go-viper/mapstructure/v2"
	"github.com/knadh/koanf/providers/env/v2"
	"github.com/knadh/koanf/providers/posflag"
	"github.com/knadh/koanf/v2"
	"github.com/spf13/pflag"

	"ticketing/internal/text/nearest"
)

// envPrefix is the prefix of the environment variables for all settings.
const envPrefix = "TICKETING_"

// envName returns the name of a key's environment variable.
func envName(key string) string {
	return envPrefix + strings.ToUpper(strings.ReplaceAll(key, ".", "_"))
}

// Load reads the settings like [Read], and validates them for running a server. With Dev, it disables the rate limits
// unless they are set explicitly.
func Load(path string, environ []string, flags *pflag.FlagSet) (Config, error) {
	c, k, err := read(path, environ, flags)
	if err != nil {
		return c, err
	}
	if c.Dev && !k.Exists("limits") {
		c.Limits = 0
	}
	return c, c.Validate()
}

// Read reads the settings from these sources, in increasing order of precedence: the defaults, the YAML file (if path
// is not empty), the environment, and the flags that were set. environ has the format of [os.Environ]. An unknown key
// in the file is an error. Use [Config.Validate] to check for missing or invalid values.
func Read(path string, environ []string, flags *pflag.FlagSet) (Config, error) {
	c, _, err := read(path, environ, flags)
	return c, err
}

// ReadExplicit is like [Read], but also returns the names of the settings that the file, the environment or a flag has
// set, even if to their defaults.
func ReadExplicit(path string, environ []string, flags *pflag.FlagSet) (c Config, keys []string, err error) {
	c, k, err := read(path, environ, flags)
	if err != nil {
		return c, nil, err
	}
	return c, k.Keys(), nil
}

// read is like Read, but also returns the settings that were set explicitly.
func read(path string, environ []string, flags *pflag.FlagSet) (c Config, k *koanf.Koanf, err error) {
	k = koanf.NewWithConf(koanf.Conf{Delim: "."})
	if path != "" {
		if err := k.Load(yamlFile{path}, nil); err != nil {
			if errors.Is(err, fs.ErrNotExist) {
				return Config{}, nil, fmt.Errorf("config: file %s does not exist", path)
			}
			return Config{}, nil, fmt.Errorf("config: %s: %w", path, err)
		}
	}

	known := knownKeys()
	if err := checkKeys(k.Keys(), known); err != nil {
		return Config{}, nil, fmt.Errorf("config: %s: %w", path, err)
	}

	named := make(map[string]string, len(known)) // maps environment variables to keys
	for key := range known {
		named[envName(key)] = key
	}

	environment := env.Provider(".", env.Opt{
		Prefix:      envPrefix,
		EnvironFunc: func() []string { return environ },
		TransformFunc: func(name, value string) (string, any) {
			// An unknown variable gets an empty key and is ignored. The prefix has other uses, such as the CLI's URL
			// and token.
			return named[name], value
		},
	})
	if err := k.Load(environment, nil); err != nil {
		return Config{}, nil, fmt.Errorf("config: environment: %w", err)
	}
	if flags != nil {
		provider := posflag.ProviderWithFlag(flags, ".", k, func(f *pflag.Flag) (string, any) {
			if !known[f.Name] || !f.Changed {
				return "", nil
			}
			return f.Name, posflag.FlagVal(flags, f)
		})
		if err := k.Load(provider, nil); err != nil {
			return Config{}, nil, fmt.Errorf("config: flags: %w", err)
		}
	}

	c = Default()
	err = k.UnmarshalWithConf("", &c, koanf.UnmarshalConf{
		Tag:       "koanf",
		FlatPaths: true,
		DecoderConfig: &mapstructure.DecoderConfig{
			Result:           &c,
			TagName:          "koanf",
			ErrorUnused:      true,
			WeaklyTypedInput: true,
			DecodeHook:       valueOf,
		},
	})
	if err != nil {
		return Config{}, nil, fmt.Errorf("config: %w", faultsOf(err))
	}

	c.Hosts = hostsOf(c.Hosts)
	c.trimSpaces()
	if meansOff(c.BackupTo) {
		c.BackupTo = ""
	}
	return c, k, nil
}

// trimSpaces removes the spaces around addresses, URLs and keywords. Passwords and paths may begin or end with one.
func (c *Config) trimSpaces() {
	for _, s := range []*string{&c.HTTP, &c.Admin, &c.Redirect, &c.ClusterListen, &c.ClusterAdvertise, &c.NodeID,
		&c.S3Endpoint, &c.S3Bucket, &c.S3Region, &c.S3Prefix, &c.S3AccessKey, &c.S3SecretKey,
		&c.PublicURL, &c.TraceEndpoint, &c.ACMEDirectory, &c.ACMEEmail, &c.SMTPURL, &c.OperatorEmail, &c.TLSMin,
		&c.BackupTo, &c.BackupRecipient, &c.Language, &c.Log} {
		*s = strings.TrimSpace(*s)
	}
}

// checkKeys reports every unknown key in a file, and suggests a correction where it can.
func checkKeys(keys []string, known map[string]bool) error {
	var errs []error
	names := slices.Sorted(maps.Keys(known))
	for _, key := range keys {
		if known[key] {
			continue
		}
		if below := settingsBelow(key, names); below != "" {
			errs = append(errs, fmt.Errorf("%s is a section; indent its settings below it: %s", key, below))
		} else if strings.HasPrefix(key, "oidc.providers.") {
			return errors.New("oidc.providers is a list; start each provider with \"- name:\"")
		} else if near := nearest.Name(key, names); near != "" {
			errs = append(errs, fmt.Errorf("unknown setting %s; did you mean %s?", key, near))
		} else {
			errs = append(errs, fmt.Errorf("unknown setting %s", key))
		}
	}
	return errors.Join(errs...)
}

// settingsBelow returns the settings of a section as a comma-separated list, or "" if there is no such section.
func settingsBelow(section string, names []string) string {
	var below []string
	for _, name := range names {
		if rest, ok := strings.CutPrefix(name, section+"."); ok {
			below = append(below, rest)
		}
	}
	return strings.Join(below, ", ")
}
