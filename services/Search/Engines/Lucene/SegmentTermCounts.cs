using System.Runtime.CompilerServices;
using Broadsheet.Search.Indexing;
using Lucene.Net.Index;
using Lucene.Net.Util;

namespace Broadsheet.Search.Engines.Lucene;

/// <summary>Counts the articles with a term in one field of one segment, for one thread.</summary>
internal sealed class SegmentTermCounts(AtomicReader segment, string field)
{
    // About half a megabyte. When it is full it starts anew, and the frequent words are soon back.
    private const int MaxRemembered = 8_000;

    // Related articles need the count of each word of a text in each segment. A segment's counts never change, so all
    // threads share them until it is merged away.
    private static readonly ConditionalWeakTable<object, Dictionary<string, int>> WordsBySegment = [];

    private readonly Dictionary<string, int>? words =
        field == IndexFields.Text ? WordsBySegment.GetOrCreateValue(segment.CoreCacheKey) : null;

    // Creating a cursor takes far longer than using it.
    private TermsEnum? cursor;

    public int Count(string term)
    {
        if (words is null)
            return Seek(term);
        lock (words)
            if (words.TryGetValue(term, out var known))
                return known;
        var count = Seek(term);
        lock (words)
        {
            if (words.Count == MaxRemembered)
                words.Clear();
            words[term] = count;
        }
        return count;
    }

    /// <summary>The cursor, standing at the term until the next call; null if the segment lacks the term.</summary>
    public TermsEnum? Find(string term) => Count(term) == 0 ? null : MoveTo(term);

    private int Seek(string term) => MoveTo(term)?.DocFreq ?? 0;

    private TermsEnum? MoveTo(string term)
    {
        cursor ??= segment.GetTerms(field)?.GetEnumerator() ?? TermsEnum.EMPTY;
        return cursor.SeekExact(new BytesRef(term)) ? cursor : null;
    }
}
