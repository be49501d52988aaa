using Broadsheet.Search.Indexing;
using Lucene.Net.Index;
using Lucene.Net.Search;
using Lucene.Net.Util;

namespace Broadsheet.Search.Engines.Lucene;

/// <summary>The terms of a Lucene index, for one thread.</summary>
internal sealed class LuceneTerms(IndexReader reader) : ITermDictionary
{
    private readonly Dictionary<string, SegmentTermCounts[]> countsByField = [];

    /// <inheritdoc />
    public IReadOnlyList<string> Languages =>
        field ??= [.. ReadTerms(IndexFields.Language, "").Select(term => term.Word)];

    /// <inheritdoc />
    public int ArticleCount => reader.NumDocs;

    /// <inheritdoc />
    public int CountArticles(string field, string term) => GetSegments(field).Sum(segment => segment.Count(term));

    /// <summary>Looks the term up now. Otherwise each run would, with a new cursor for each segment.</summary>
    public TermQuery PrepareQuery(Term term)
    {
        var places = new TermContext(reader.Context);
        foreach (var (number, segment) in GetSegments(term.Field).Index())
            if (segment.Find(term.Text) is { } found)
                places.Register(found.GetTermState(), number, found.DocFreq, found.TotalTermFreq);
        return new(term, places);
    }

    /// <inheritdoc />
    public IEnumerable<(string Word, int Count)> ReadLongWords(string start, int count) =>
        ReadTerms(IndexFields.LongWords, start).Take(count);

    private SegmentTermCounts[] GetSegments(string field)
    {
        if (!countsByField.TryGetValue(field, out var segments))
            countsByField[field] = segments = [
                .. reader.Leaves.Select(leaf => new SegmentTermCounts(leaf.AtomicReader, field)),
            ];
        return segments;
    }

    private IEnumerable<(string Word, int Count)> ReadTerms(string field, string start)
    {
        if (
            MultiFields.GetTerms(reader, field)?.GetEnumerator() is not { } terms
            || terms.SeekCeil(new BytesRef(start)) == TermsEnum.SeekStatus.END
        )
            yield break;
        do
        {
            var word = terms.Term.Utf8ToString();
            if (!word.StartsWith(start, StringComparison.Ordinal))
                yield break;
            yield return (word, terms.DocFreq);
        } while (terms.MoveNext());
    }
}
