package main

import (
	"errors"
	"fmt"

	"github.com/spf13/pflag"

	"ticketing/config"
	"ticketing/internal/textfile"
	"ticketing/node/backup"
)

const backupInputHelp = `IN is a backup's file, directory or s3:// URL. It may also be the directory or the bucket of
scheduled backups, which stands for the newest of them. The default is the setting backup.to.

An encrypted backup needs its age private key: pass the key's file with --identity, or pass
--identity - and paste the key.`

// backupInput has the flags of the commands that read a backup.
type backupInput struct {
	file, identity string

	source configSource // set by resolveBackup, if it needs the settings
}

func (in *backupInput) flags(f *pflag.FlagSet, configHelp string) {
	f.StringVar(&in.file, "config", "", configHelp)
	f.StringVar(&in.identity, "identity", "", "file with the age private key of an encrypted backup, or - to enter it")
}

// resolveBackup returns where to read the backup that args name. flags override the settings, and may be nil.
func (a *app) resolveBackup(in *backupInput, args []string, flags *pflag.FlagSet) (input backup.Input, err error) {
	if len(args) > 0 {
		input.Location = args[0]
	}
	_, _, inBucket := config.SplitBucketURL(input.Location)

	// A backup on disk can be verified whatever the environment says.
	if flags != nil || inBucket || input.Location == "" {
		in.source = a.findConfig(in.file, flags)
		source := in.source
		if inBucket { // so that the S3 settings are validated for it
			source.environ = append(source.environ, "TICKETING_BACKUP_TO="+input.Location)
		}
		if input.Config, err = source.load(flags); err != nil {
			return input, err
		}
	}
	if input.Location == "" {
		input.Location = input.Config.BackupTo
	}
	if input.Location == "" {
		return input, errors.New("name a backup, or pass --config with a file that sets backup.to")
	}

	for _, skipped := range input.Skipped() {
		fmt.Fprintf(a.err, "warning: skipping %s, which is not a scheduled backup and may be newer; to use it, name it\n",
			skipped)
	}

	if in.identity != "" {
		if input.Identity, err = a.readIdentity(in.identity); err != nil {
			return input, fmt.Errorf("--identity: %w", err)
		}
	}
	return input, nil
}

// readIdentity reads age private keys from a file, or from standard input if path is "-".
func (a *app) readIdentity(path string) (*backup.Identity, error) {
	if _, err := backup.ParseIdentity(path); err == nil {
		return nil, errors.New("expected a file, but this is the key itself; pass --identity - and paste it")
	}

	var text []byte
	var err error
	switch fd, isTerminal := terminal(a.in); {
	case path != "-":
		if text, err = textfile.Read(path); err != nil {
			return nil, fmt.Errorf("cannot read the file: %w", err)
		}
	case isTerminal:
		var key string
		key, err = a.hidden(fd, "Private key: ")
		text = []byte(key)
	default:
		text, err = textfile.All(a.in)
	}
	if err != nil {
		return nil, err
	}
	return backup.ParseIdentity(string(text))
}

// withIdentityHint names the flag that an encrypted backup needs.
func withIdentityHint(err error) error {
	if errors.Is(err, backup.ErrEncrypted) {
		return fmt.Errorf("%w; pass its private key with --identity FILE, or with --identity - to paste it", err)
	}
	return err
}

// printChosenBackup names the backup that was read, if the input stood for the newest of several.
func (a *app) printChosenBackup(in backup.Input, location string) {
	if location != in.Location {
		fmt.Fprintln(a.out, "newest backup:", location)
	}
}
