package main

import (
	"encoding/json"
	"fmt"
	"os"
	"reflect"

	"github.com/spf13/cobra"

	"ticketing/cmd/ticketing/setup"
	"ticketing/config"
	"ticketing/node"
)

func (a *app) config() *cobra.Command {
	return group("config", "Check and print the configuration", a.configCheck(), a.configPrint())
}

func (a *app) configCheck() *cobra.Command {
	var file string
	c := &cobra.Command{
		Use:   "check",
		Short: "Check whether a node would start with this configuration",
		Args:  between(0, 0),
		Long: `Check whether a node would start with this configuration. The command validates the settings, the
certificates that they refer to and the data directory. It does not change anything.

With the package, it checks the system service, including what its user and its sandbox can reach.`,
	}
	c.Flags().StringVar(&file, "config", "", "YAML config file")
	c.RunE = func(*cobra.Command, []string) error {
		source := a.findConfig(file, nil)
		cfg, err := source.load(nil)
		if err == nil && source.service {
			err = setup.CheckService(cfg)
		}
		if err != nil {
			return err
		}
		if err := node.Check(cfg); err != nil {
			return err
		}
		for _, warning := range node.Warnings(cfg) {
			fmt.Fprintln(a.err, "warning:", warning)
		}
		if err := node.Uninitialized(cfg); err != nil { // not an error, because the check also runs before cluster init
			fmt.Fprintln(a.err, "before the first start:", err)
		}
		_, err = fmt.Fprintln(a.out, "ok")
		return err
	}
	return c
}

func (a *app) configPrint() *cobra.Command {
	var file string
	var asJSON bool
	c := &cobra.Command{
		Use:   "print",
		Short: "Print the effective configuration, with secrets hidden",
		Args:  between(0, 0),
	}
	c.Flags().StringVar(&file, "config", "", "YAML config file")
	c.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	c.RunE = func(*cobra.Command, []string) error {
		cfg, err := a.findConfig(file, nil).load(nil)
		if err != nil {
			return err
		}
		keys, values := settings(cfg.Redacted())
		if asJSON {
			return a.json(values)
		}
		rows := make([][]string, len(keys))
		for i, k := range keys {
			rows[i] = []string{k + ":", fmt.Sprint(values[k])}
			if providers, ok := values[k].([]config.OIDCProvider); ok && len(providers) > 0 {
				text, _ := json.Marshal(providers) // only strings and booleans
				rows[i][1] = string(text)
			}
		}
		return a.table(nil, rows)
	}
	return c
}

// settings returns the configuration's keys and values, with durations as strings.
func settings(cfg config.Config) (keys []string, values map[string]any) {
	keys = config.Keys()
	values = map[string]any{}
	v := reflect.ValueOf(cfg)
	for i, k := range keys {
		values[k] = v.Field(i).Interface()
		if d, ok := values[k].(fmt.Stringer); ok {
			values[k] = d.String()
		}
	}
	return keys, values
}

// warnOfUnreadConfig warns if the current directory has the file that init writes there. The server would start on the
// data directory beside it, but without its email, backups and HTTPS settings.
func (a *app) warnOfUnreadConfig() {
	if _, err := os.Stat(setup.LocalConfig); err == nil {
		fmt.Fprintf(a.err, "warning: %s in this directory is not read; to use it, pass --config %[1]s\n",
			setup.LocalConfig)
	}
}
