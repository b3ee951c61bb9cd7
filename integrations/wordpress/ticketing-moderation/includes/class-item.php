<?php
/**
 * The moderation state of a comment.
 *
 * @package Ticketing
 */

declare( strict_types = 1 );

namespace Ticketing;

use WP_Comment;

/**
 * Links a comment to a stored item on the server, and derives the comment's status. It is kept in comment metadata.
 */
final class Item {
	/**
	 * The meta key of the item's ID.
	 */
	public const ID = '_ticketing_id';

	/**
	 * The meta key that marks a comment with an unchecked revision or an unsent decision.
	 */
	public const QUEUED = '_ticketing_queued';

	private const STATE    = '_ticketing_state';
	public const META_KEYS = array( self::ID, self::QUEUED, self::STATE );

	/**
	 * The comment's ID, or 0 until it is inserted.
	 *
	 * @var int
	 */
	public int $comment_id = 0;

	/**
	 * The item's ID. It is a UUID, because a comment is checked before it has an ID of its own.
	 *
	 * @var string
	 */
	public string $id = '';

	/**
	 * The author's ID on the server.
	 *
	 * @var string
	 */
	public string $author = '';

	/**
	 * The revision, which each edit increments.
	 *
	 * @var int
	 */
	public int $revision = 0;

	/**
	 * The status that the comment would have without this plugin: '1', '0', 'spam' or 'trash'.
	 *
	 * @var string
	 */
	public string $site_status = '0';

	/**
	 * The verdict of the site's other filters, which a trial compares with the server's.
	 *
	 * @var string
	 */
	public string $incumbent = 'allow';

	/**
	 * The server's action, 'invalid' if it refused the content, or empty if the revision is unchecked.
	 *
	 * @var string
	 */
	public string $action = '';

	/**
	 * The server's reason for the action.
	 *
	 * @var string
	 */
	public string $reason = '';

	/**
	 * The ID of the last decision that WordPress has applied or sent. No decision is applied twice.
	 *
	 * @var string
	 */
	public string $decision = '';

	/**
	 * Whether a moderator made that decision.
	 *
	 * @var bool
	 */
	public bool $by_moderator = false;

	/**
	 * Whether the revision belongs to a trial, in which the server's verdict changes nothing.
	 *
	 * @var bool
	 */
	public bool $trial = false;

	/**
	 * A WordPress moderator's decision that the server does not have yet: 'approve', 'reject' or empty.
	 *
	 * @var string
	 */
	public string $unsent = '';

	/**
	 * Whether the comment is a site's first trackback, which waits for a moderator even if the rules allow it.
	 *
	 * @var bool
	 */
	public bool $unverified = false;

	/**
	 * Whether the verdict changed while the post was in the trash, so that the comment's status does not reflect it yet.
	 *
	 * @var bool
	 */
	public bool $deferred = false;

	/**
	 * Returns an item without a revision.
	 *
	 * @param WP_Comment $comment The comment, which need not be inserted yet.
	 */
	public static function create( WP_Comment $comment ): self {
		$item             = new self();
		$item->comment_id = (int) $comment->comment_ID;
		$item->id         = wp_generate_uuid4();
		$item->author     = Authors::of_comment( $comment );
		return $item;
	}

	/**
	 * Returns a comment's item, or null if it has none.
	 *
	 * @param int $comment_id The comment's ID.
	 */
	public static function load( int $comment_id ): ?self {
		$state = get_comment_meta( $comment_id, self::STATE, true );
		if ( ! is_array( $state ) ) {
			return null;
		}
		$item = new self();
		foreach ( get_class_vars( self::class ) as $name => $initial ) {
			// @mago-expect analysis:invalid-member-selector -- The keys are the names of this class's properties.
			$item->$name = $state[ $name ] ?? $initial;
		}
		$item->comment_id = $comment_id;
		return $item;
	}

	/**
	 * Returns the items of the comments that match a query, in any status and oldest first.
	 *
	 * @param array<string, mixed> $query    Arguments for get_comments().
	 * @param string               $meta_key The metadata that the comments must have.
	 * @return self[]
	 */
	public static function find( array $query, string $meta_key = self::ID ): array {
		$query += array(
			'meta_key' => $meta_key, // phpcs:ignore WordPress.DB.SlowDBQuery -- The key is indexed.
			'status'   => 'any',
			'fields'   => 'ids',
			'orderby'  => 'comment_ID',
			'order'    => 'ASC',
		);
		return array_values( array_filter( array_map( array( self::class, 'load' ), array_map( 'intval', (array) get_comments( $query ) ) ) ) );
	}

	/**
	 * Reads the item again, bypassing the cache. Another request may have changed it during a call to the server.
	 */
	public function reload(): ?self {
		clean_comment_cache( $this->comment_id );
		wp_cache_delete( $this->comment_id, 'comment_meta' );
		return self::load( $this->comment_id );
	}

	/**
	 * Stores the item, and queues it if the server lacks something.
	 */
	public function save(): void {
		update_comment_meta( $this->comment_id, self::ID, $this->id );
		update_comment_meta( $this->comment_id, self::STATE, wp_slash( get_object_vars( $this ) ) );
		if ( $this->is_queued() ) {
			update_comment_meta( $this->comment_id, self::QUEUED, '1' );
		} else {
			delete_comment_meta( $this->comment_id, self::QUEUED );
		}
	}

	/**
	 * Removes the item from its comment.
	 */
	public function forget(): void {
		foreach ( self::META_KEYS as $key ) {
			delete_comment_meta( $this->comment_id, $key );
		}
	}

	/**
	 * Reports whether the server lacks the current revision or a decision.
	 */
	public function is_queued(): bool {
		return '' === $this->action || '' !== $this->unsent;
	}

	/**
	 * Starts an unchecked revision.
	 *
	 * @param string $site_status The status that the comment would have without this plugin.
	 * @param string $incumbent   The verdict of the site's other filters.
	 * @param bool   $trial       Whether the space is in a trial.
	 */
	public function revise( string $site_status, string $incumbent, bool $trial ): void {
		++$this->revision;
		$this->site_status = $site_status;
		$this->incumbent   = $incumbent;
		$this->unsent      = '';
		$this->unverified  = false;
		$this->set_verdict( array( 'trial' => $trial ) );
	}

	/**
	 * Takes over a verdict, or the current decision about a stored item.
	 *
	 * @param array<string, mixed> $verdict The server's response.
	 */
	public function set_verdict( array $verdict ): void {
		$this->action       = (string) ( $verdict['action'] ?? '' );
		$this->reason       = (string) ( $verdict['reason'] ?? '' );
		$this->decision     = (string) ( $verdict['decision'] ?? '' );
		$this->by_moderator = 'moderator' === ( $verdict['by'] ?? '' );
		$this->trial        = ! empty( $verdict['trial'] );
	}

	/**
	 * Returns the status that the comment should have. The stricter of the site and the rules wins, and only a
	 * moderator's approval overrides both.
	 */
	public function status(): string {
		$allowed = in_array( $this->action, array( 'allow', 'flag' ), true );
		if ( $allowed && $this->by_moderator ) {
			return '1';
		}
		if ( ( $allowed && ! $this->unverified ) || $this->trial || self::is_rejected( $this->site_status ) ) {
			return $this->site_status;
		}
		return 'reject' === $this->action ? 'spam' : '0';
	}

	/**
	 * Reports whether a comment status is a rejection.
	 *
	 * @param string $status A value of comment_approved.
	 */
	public static function is_rejected( string $status ): bool {
		return 'spam' === $status || 'trash' === $status;
	}
}
