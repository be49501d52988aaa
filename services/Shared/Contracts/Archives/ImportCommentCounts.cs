using System.Globalization;

namespace Broadsheet.Contracts;

/// <summary>The comments of an import. Until it is started, the numbers are the dry run's forecast.</summary>
public sealed record ImportCommentCounts : ExtensibleRecord
{
    /// <summary>Comments that are new to this site. The forecast still counts those of erased people.</summary>
    public int Added { get; init; }

    /// <summary>Comments that an earlier import has brought. Those deleted here do not return.</summary>
    public int Known { get; init; }

    /// <summary>Comments among the added and known ones that were waiting for moderation at the old site.</summary>
    public int Held { get; init; }

    /// <summary>Comments of static pages, and of posts for which this site has no article.</summary>
    public int Unmatched { get; init; }

    /// <summary>Numbers of the comments that are left out, by their kind, such as spam or pingback.</summary>
    public IReadOnlyDictionary<string, int> Skipped { get; init; } = new Dictionary<string, int>();

    public ImportCommentCounts Add(ImportCommentCounts more) =>
        this with
        {
            Added = Added + more.Added,
            Known = Known + more.Known,
            Held = Held + more.Held,
            Unmatched = Unmatched + more.Unmatched,
            Skipped = Skipped
                .Concat(more.Skipped)
                .Where(kind => kind.Value > 0)
                .AggregateBy(kind => kind.Key, 0, (sum, kind) => sum + kind.Value)
                .ToDictionary(),
        };

    /// <summary>The numbers in a sentence.</summary>
    public string Summarize()
    {
        var kinds = Skipped
            .OrderBy(kind => kind.Key, StringComparer.Ordinal)
            .Select(kind => string.Create(CultureInfo.InvariantCulture, $"{kind.Key} {kind.Value:N0}"));
        var details = Skipped.Count == 0 ? "" : $" ({string.Join(", ", kinds)})";
        return string.Create(
            CultureInfo.InvariantCulture,
            $"Comments: new {Added:N0}, already here {Known:N0}, pending among these {Held:N0}, "
                + $"without an article {Unmatched:N0}, skipped {Skipped.Values.Sum():N0}{details}."
        );
    }
}
