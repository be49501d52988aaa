using Broadsheet.Search.Indexing;
using Lucene.Net.Index;
using Lucene.Net.Search;
using Lucene.Net.Util;

namespace Broadsheet.Search.Engines.Lucene;

/// <summary>Counts the matching articles per section during a search.</summary>
internal sealed class SectionCountCollector : ICollector
{
    private readonly Dictionary<string, int> counts = [];
    private SortedDocValues? levels;
    private int[] segmentCounts = [];

    /// <inheritdoc />
    public bool AcceptsDocsOutOfOrder => true;

    /// <inheritdoc />
    public void SetScorer(Scorer scorer) { }

    /// <inheritdoc />
    public void SetNextReader(AtomicReaderContext context)
    {
        AddSegmentCounts();
        levels = context.AtomicReader.GetSortedDocValues(IndexFields.Levels);
        segmentCounts = new int[levels?.ValueCount ?? 0];
    }

    /// <inheritdoc />
    public void Collect(int doc)
    {
        // Withdrawn articles have no sections.
        if (levels?.GetOrd(doc) is { } ordinal and >= 0)
            segmentCounts[ordinal]++;
    }

    /// <summary>Ends the count, and returns it for each value of <see cref="IndexFields.Levels"/>.</summary>
    public Dictionary<string, int> Finish()
    {
        AddSegmentCounts();
        return counts;
    }

    // Ordinals are valid in one segment only, names of levels in all.
    private void AddSegmentCounts()
    {
        var name = new BytesRef();
        for (var ordinal = 0; ordinal < segmentCounts.Length; ordinal++)
        {
            if (segmentCounts[ordinal] == 0)
                continue;
            levels!.LookupOrd(ordinal, name);
            var value = name.Utf8ToString();
            counts[value] = counts.GetValueOrDefault(value) + segmentCounts[ordinal];
        }
        segmentCounts = [];
    }
}
