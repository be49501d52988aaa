using Broadsheet.Search.Indexing;
using Lucene.Net.Index;
using Lucene.Net.Search;

namespace Broadsheet.Search.Engines.Lucene;

/// <summary>Changes the scores of articles by their age before another collector ranks them.</summary>
/// <param name="ranking">The collector that ranks the articles.</param>
/// <param name="rule">The change of the scores.</param>
internal sealed class RecencyCollector(ICollector ranking, RecencyRule rule) : ICollector
{
    private readonly long now = rule.Now.ToUnixTimeMilliseconds();
    private NumericDocValues? times;

    /// <inheritdoc />
    public bool AcceptsDocsOutOfOrder => ranking.AcceptsDocsOutOfOrder;

    /// <inheritdoc />
    public void SetScorer(Scorer scorer) => ranking.SetScorer(times is null ? scorer : new RecencyScorer(scorer, this));

    /// <inheritdoc />
    public void Collect(int doc) => ranking.Collect(doc);

    /// <inheritdoc />
    public void SetNextReader(AtomicReaderContext context)
    {
        times = context.AtomicReader.GetNumericDocValues(IndexFields.FirstPublished);
        ranking.SetNextReader(context);
    }

    private float GetScore(float score, int doc) =>
        rule.GetScore(score, Math.Max(0, now - times!.Get(doc)) / (double)TimeSpan.MillisecondsPerDay);

    // Without a weight, as the scorer of Lucene for queries with several optional words has none.
    private sealed class RecencyScorer(Scorer scorer, RecencyCollector recency) : Scorer(null)
    {
        public override int DocID => scorer.DocID;

        public override int Freq => scorer.Freq;

        public override float GetScore() => recency.GetScore(scorer.GetScore(), scorer.DocID);

        public override int NextDoc() => scorer.NextDoc();

        public override int Advance(int target) => scorer.Advance(target);

        public override long GetCost() => scorer.GetCost();
    }
}
