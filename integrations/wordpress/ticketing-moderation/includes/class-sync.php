<?php
/**
 * The periodic synchronization.
 *
 * @package Ticketing
 */

declare( strict_types = 1 );

namespace Ticketing;

/**
 * Empties the outbox and polls for the server's decisions. The server never has to reach this site.
 */
final class Sync {
	private const HOOK     = 'ticketing_sync';
	private const SCHEDULE = 'ticketing_minute';

	/**
	 * Seconds for each step of a sync, in the background and while a user waits. The next sync continues the work.
	 */
	private const CRON_BUDGET = 8;
	private const PAGE_BUDGET = 1;

	/**
	 * The connection.
	 *
	 * @var Connection
	 */
	private Connection $connection;

	/**
	 * The server's API.
	 *
	 * @var Moderation_Api
	 */
	private Moderation_Api $api;

	/**
	 * The applier of decisions.
	 *
	 * @var Decisions
	 */
	private Decisions $decisions;

	/**
	 * The outbox.
	 *
	 * @var Outbox
	 */
	private Outbox $outbox;

	/**
	 * Creates the synchronization.
	 *
	 * @param Connection     $connection The connection.
	 * @param Moderation_Api $api        The server's API.
	 * @param Decisions      $decisions  The applier of decisions.
	 * @param Outbox         $outbox     The outbox.
	 */
	public function __construct( Connection $connection, Moderation_Api $api, Decisions $decisions, Outbox $outbox ) {
		$this->connection = $connection;
		$this->api        = $api;
		$this->decisions  = $decisions;
		$this->outbox     = $outbox;
	}

	/**
	 * Registers the hooks.
	 */
	public function register(): void {
		// phpcs:ignore WordPress.WP.CronInterval -- An idle sync is two small requests, and approvals should appear soon.
		add_filter( 'cron_schedules', array( self::class, 'add_schedule' ) );
		add_action( 'init', array( self::class, 'schedule' ) );
		add_action( self::HOOK, array( $this, 'run' ), 10, 0 );
		add_action( 'load-edit-comments.php', array( $this, 'refresh_comments_screen' ) );
	}

	/**
	 * Adds an interval of one minute to WP-Cron.
	 *
	 * @param array<string, array{interval: int, display: string}> $schedules The intervals.
	 * @return array<string, array{interval: int, display: string}>
	 */
	public static function add_schedule( array $schedules ): array {
		$schedules[ self::SCHEDULE ] = array(
			'interval' => MINUTE_IN_SECONDS,
			'display'  => did_action( 'init' ) > 0 ? __( 'Every minute', 'ticketing-moderation' ) : 'Every minute',
		);
		return $schedules;
	}

	/**
	 * Schedules the sync, unless it is scheduled.
	 */
	public static function schedule(): void {
		if ( false === wp_next_scheduled( self::HOOK ) ) {
			wp_schedule_event( time(), self::SCHEDULE, self::HOOK );
		}
	}

	/**
	 * Stops the scheduled sync.
	 */
	public static function unschedule(): void {
		wp_clear_scheduled_hook( self::HOOK );
	}

	/**
	 * Syncs before the Comments screen is shown, so that a moderator does not see comments that are already decided.
	 */
	public function refresh_comments_screen(): void {
		// phpcs:ignore WordPress.Security.NonceVerification.Recommended -- This only skips the sync during a bulk action.
		if ( ! isset( $_REQUEST['action'] ) && current_user_can( 'edit_posts' ) && '' === $this->connection->error() ) {
			$this->run( self::PAGE_BUDGET );
		}
	}

	/**
	 * Syncs once. A failure is stored in the connection.
	 *
	 * @param int $budget Seconds for each step.
	 */
	public function run( int $budget = self::CRON_BUDGET ): void {
		try {
			$this->connection->set_trial( $this->api->in_trial() );
			$this->poll( time() + $budget );
			$this->outbox->send_erasures( time() + $budget );
			$this->outbox->send_comments( time() + $budget );
			$this->connection->record_sync();
		} catch ( Api_Error $error ) {
			$this->connection->record_error( $error );
		}
	}

	/**
	 * Processes new events. If the webhook was deleted, it creates another and looks up the pending comments instead.
	 *
	 * @param int $deadline The Unix time after which no further page is requested.
	 * @throws Api_Error If a request fails.
	 */
	private function poll( int $deadline ): void {
		try {
			do {
				$more = $this->poll_page();
			} while ( $more && time() <= $deadline );
		} catch ( Api_Error $error ) {
			if ( 404 !== $error->getCode() ) {
				throw $error;
			}
			$this->connection->set_feed( $this->api->create_webhook() );
			foreach ( Item::find( array( 'status' => array( 'hold', 'post-trashed' ) ) ) as $item ) {
				$this->update( $item );
			}
		}
	}

	/**
	 * Processes one page of events, and reports whether there may be more.
	 *
	 * The page starts with the last processed event. If that is missing, it has expired or the server was restored from
	 * a backup and reuses numbers, so the feed starts over. Processing an event again is harmless.
	 *
	 * @throws Api_Error If a request fails.
	 */
	private function poll_page(): bool {
		$feed    = $this->connection->feed();
		$entries = $this->api->events( $feed['webhook'], max( 0, $feed['number'] - 1 ) );
		if ( $feed['number'] > 0 && ( $entries[0]['event']['id'] ?? '' ) !== $feed['event'] ) {
			$this->connection->set_feed( $feed['webhook'] );
			return true;
		}

		$entries = array_slice( $entries, $feed['number'] > 0 ? 1 : 0 );
		$latest  = array(); // The latest decision's ID, by item ID.
		foreach ( $entries as $entry ) {
			$latest[ $entry['event']['data']['item']['id'] ?? '' ] = $entry['event']['data']['decision'] ?? '';
		}
		$last = end( $entries );
		if ( false === $last ) {
			return false;
		}
		$query = array(
			'meta_value'   => array_map( 'strval', array_keys( $latest ) ), // phpcs:ignore WordPress.DB.SlowDBQuery -- One query per page of events.
			'meta_compare' => 'IN',
		);
		foreach ( Item::find( $query ) as $item ) {
			if ( ( $latest[ $item->id ] ?? '' ) !== $item->decision ) {
				$this->update( $item );
			}
		}
		$this->connection->set_feed( $feed['webhook'], $last['number'], $last['event']['id'] );
		return count( $entries ) >= Moderation_Api::PAGE_SIZE - 1;
	}

	/**
	 * Applies the decision that currently counts on the server. An event only prompts this lookup, so a late or repeated
	 * event cannot undo a newer decision. A comment with queued work is left to the outbox.
	 *
	 * @param Item $known The item.
	 * @throws Api_Error If the request fails.
	 */
	private function update( Item $known ): void {
		$current = $this->api->current( $known );
		$item    = $known->reload();
		if ( null === $current || null === $item || $item->is_queued() || $item->revision !== $known->revision ) {
			return;
		}
		if ( ( $current['decision'] ?? '' ) !== $item->decision ) {
			$item->set_verdict( $current );
			$item->save();
			$this->decisions->apply( $item );
		}
	}
}
