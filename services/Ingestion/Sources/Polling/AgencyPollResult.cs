using Broadsheet.Ingestion.Sources.Agencies;

namespace Broadsheet.Ingestion.Sources.Polling;

/// <summary>Result of taking in one response of an agency.</summary>
/// <param name="Ingested">The sum of its items.</param>
/// <param name="State">The source's new position.</param>
/// <param name="Wait">Time until the next poll; null to poll as often as any feed.</param>
/// <param name="RetryAfter">The pause that the agency asks for, which takes precedence; null for none.</param>
internal sealed record AgencyPollResult(
    FeedIngestResult Ingested,
    AgencyState State,
    TimeSpan? Wait,
    TimeSpan? RetryAfter
)
{
    /// <summary>The state of the source after a successful poll, with this position and schedule.</summary>
    public SourceState ApplyTo(SourceState state, DateTimeOffset now)
    {
        var next = now + Wait ?? state.NextPoll;
        var earliest = now + (RetryAfter > Schedule.LongestRetryAfter ? Schedule.LongestRetryAfter : RetryAfter);
        state = state with { Agency = State, NextPoll = earliest > next ? earliest.Value : next };
        // A stream's position says what is new.
        return State.Next is null ? state : state with { ETag = null, LastModified = null };
    }
}
