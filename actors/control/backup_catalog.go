package control

// BackupCatalog has what the file names of the scheduled backups do not reveal.
type BackupCatalog struct {
	// Verified has the file names in the order in which the backups were made, whatever the clock said.
	Verified []string `cbor:"1,keyasint,omitempty"`
	// Unverified has the files that may have been stored, but were not read back.
	Unverified []string `cbor:"2,keyasint,omitempty"`
	// Held has the backups that are exempt from rotation, because they have image files that the server has lost.
	Held []string `cbor:"3,keyasint,omitempty"`
	// Missing counts the image files that the newest backup lacks, grouped by a hash of their names.
	Missing []int `cbor:"4,keyasint,omitempty"`
	// Accepted is the part of Missing whose loss the owner has accepted.
	Accepted []int `cbor:"5,keyasint,omitempty"`
}
