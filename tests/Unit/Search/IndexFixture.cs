namespace Broadsheet.Tests.Unit.Search;

/// <summary>An index that the tests of a class share. In OpenSearch it has several shards.</summary>
public abstract class IndexFixture : IDisposable
{
    private TestIndex? filled;

    public void Dispose()
    {
        filled?.Dispose();
        GC.SuppressFinalize(this);
    }

    internal TestIndex GetIndex(Engine engine)
    {
        if (filled is not null)
            return filled;
        if (engine == Engine.OpenSearch)
            OpenSearchTestIndex.RequireServer();
        Fill(filled = new TestIndex(engine, shards: 3));
        return filled;
    }

    private protected abstract void Fill(TestIndex index);
}
