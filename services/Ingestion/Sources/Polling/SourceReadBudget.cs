using Broadsheet.Contracts;
using Broadsheet.Formats.Text;
using Broadsheet.Ingestion.Intake;

namespace Broadsheet.Ingestion.Sources.Polling;

/// <summary>
/// Limits the processor time for one poll or delivery of a source. There is a limit for the feed with all its items,
/// and one for each item. An item that takes too long does not stop the others.
/// </summary>
internal sealed class SourceReadBudget(ReadingQueue queue, FeedSource source, IngestionOptions options, string timeZone)
{
    private readonly string host = source.Host ?? new Uri(source.Address).Host;
    private TimeSpan left = options.FeedBudget;

    /// <summary>A description of the first document that took too long; null if none did.</summary>
    public Problem? Overrun { get; private set; }

    /// <summary>Whether the limit is used up, so that no more items are read.</summary>
    public bool IsUsedUp => left <= TimeSpan.Zero;

    /// <summary>Reads the feed itself.</summary>
    public Task<Result<T>> ReadFeedAsync<T>(Func<Result<T>> read, CancellationToken cancellation)
        where T : class => ReadAsync(left, read, cancellation);

    /// <summary>Reads an item, or the page of one.</summary>
    public Task<Result<T>> ReadItemAsync<T>(Func<Result<T>> read, CancellationToken cancellation)
        where T : class => ReadAsync(left < options.ReadingBudget ? left : options.ReadingBudget, read, cancellation);

    private async Task<Result<T>> ReadAsync<T>(TimeSpan limit, Func<Result<T>> read, CancellationToken cancellation)
        where T : class
    {
        if (IsUsedUp)
            return UsedUpProblem;
        var (result, spent) = await queue.RunAsync(
            host,
            limit,
            () => PublicationZone.Assume(timeZone, read),
            cancellation
        );
        left -= spent;
        // If little was left of the feed's limit, that limit ended the document, not its own.
        var problem =
            IsUsedUp ? UsedUpProblem
            : result.Problem is { IsOverBudget: true } own ? own
            : null;
        Overrun ??= problem;
        return result.Problem is { IsOverBudget: true } ? problem! : result;
    }

    private Problem UsedUpProblem =>
        new(
            $"Reading all that it brought took more than {options.FeedBudget.TotalSeconds:0.#} s of processor time; the rest was left out."
        )
        {
            IsOverBudget = true,
        };
}
