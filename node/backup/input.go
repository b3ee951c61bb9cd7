package backup

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
	"time"

	"ticketing/config"
)

// An Input says where to read a backup.
type Input struct {
	// Location is a backup's directory, file or s3:// URL. It may also be the destination of scheduled backups, which
	// stands for the newest of them.
	Location string
	Config   config.Config // has the S3 settings
	Identity *Identity     // decrypts the backup; may be nil
	// Cluster, if it has backups at the destination, hides those of other clusters.
	Cluster string
}

// find resolves the location to one backup, without reading it.
func (in Input) find(ctx context.Context) (*Backup, error) {
	name, key, inBucket := config.SplitBucketURL(in.Location)
	if inBucket && (strings.HasSuffix(key, Suffix) || strings.HasSuffix(key, EncryptedSuffix)) {
		folder, file := path.Split(key)
		d, err := openDestination(in.Config, "s3://"+name+"/"+folder)
		if err != nil {
			return nil, err
		}
		return in.fileAt(d, file), nil
	}

	if !inBucket && !mayHoldScheduled(in.Location) {
		return in.local(), nil
	}

	d, err := openDestination(in.Config, in.Location)
	if err != nil {
		return nil, err
	}
	byCluster, err := listScheduled(ctx, d)
	if err != nil {
		return nil, err
	}

	if own := byCluster[in.Cluster]; len(own) > 0 {
		byCluster = map[string][]string{in.Cluster: own}
	}

	var newest []string
	for _, names := range byCluster {
		newest = append(newest, names[len(names)-1])
	}
	switch len(newest) {
	case 0:
		return nil, errors.New("there is no backup here")
	case 1:
		if err := checkDates(d, byCluster[clusterOf(newest[0])]); err != nil {
			return nil, err
		}
		return in.fileAt(d, newest[0]), nil
	}

	slices.Sort(newest)
	for i, file := range newest {
		newest[i] = d.location(file)
	}
	return nil, fmt.Errorf("there are backups of %d servers here, so name the one to use; the newest of each are "+
		"%s; the last of these may be from an empty server that was set up after a loss",
		len(newest), strings.Join(newest, ", "))
}

// suggestOlder adds the preceding scheduled backup, if there is one, to the error of reading the one at location.
func (in Input) suggestOlder(ctx context.Context, location string, cause error) error {
	for _, notDamage := range []error{ErrEncrypted, errWrongIdentity, fs.ErrPermission, context.Canceled} {
		if errors.Is(cause, notDamage) {
			return cause
		}
	}

	folder, name := path.Split(location)
	d, err := openDestination(in.Config, folder)
	if err != nil {
		return cause
	}
	defer d.close()

	byCluster, _ := listScheduled(ctx, d) // without a list, there is nothing to suggest
	names := byCluster[clusterOf(name)]
	if i := slices.Index(names, name); i > 0 {
		return fmt.Errorf("%w; to use the backup before it, run the command with %s", cause, d.location(names[i-1]))
	}
	return cause
}

// earliestName sorts before the name of every backup that was made with a correct clock.
const earliestName = namePrefix + "2025"

// checkDates fails if sorted names show that a clock was wrong, so that the last may not be the newest backup.
func checkDates(d destination, names []string) error {
	first := names[0]
	last := names[len(names)-1]
	switch {
	case first == last:
	case last > scheduledName(time.Now().Add(24*time.Hour), "", false):
		return fmt.Errorf("%s is dated in the future, so it may not be the newest backup; name the one to use",
			d.location(last))
	case first < earliestName:
		return fmt.Errorf("%s was dated by a wrong clock, so it may be newer than %s; name the one to use",
			d.location(first), d.location(last))
	}
	return nil
}

// Skipped returns the backups in a directory that were made by hand, and that the directory therefore never stands for.
func (in Input) Skipped() (paths []string) {
	if !mayHoldScheduled(in.Location) {
		return nil
	}

	entries, _ := os.ReadDir(in.Location) // reading the backup reports the error
	for _, entry := range entries {
		file := path.Join(in.Location, entry.Name())
		_, err := os.Stat(path.Join(file, manifestName))
		if clusterOf(entry.Name()) == "" && (strings.HasSuffix(file, Suffix) || err == nil) {
			paths = append(paths, file)
		}
	}
	return paths
}

// mayHoldScheduled reports whether a path is a directory that is not a backup itself.
func mayHoldScheduled(dir string) bool {
	if info, err := os.Stat(dir); err != nil || !info.IsDir() {
		return false
	}

	for _, part := range []string{shardsDir, manifestName} {
		if _, err := fs.Stat(os.DirFS(dir), part); err == nil {
			return false
		}
	}
	return true
}

func (in Input) local() *Backup {
	open := func(context.Context) (files, error) { return openFiles(in.Location, in.Identity) }
	return &Backup{path: in.Location, open: open}
}

func (in Input) fileAt(d destination, name string) *Backup {
	open := func(ctx context.Context) (files, error) {
		file, err := d.open(ctx, name)
		if err != nil {
			return nil, err
		}
		return openStream(file, in.Identity)
	}
	return &Backup{path: d.location(name), open: open}
}
