using Xunit;

namespace Broadsheet.Tests.Unit.Audience.Model;

/// <summary>Gives each test an Audience of its own.</summary>
public abstract class ModelTestBase : IAsyncDisposable
{
    private protected ModelSite Site { get; } = new();

    public async ValueTask DisposeAsync()
    {
        await Site.DisposeAsync();
        GC.SuppressFinalize(this);
    }

    protected void AssertEachHas(int mails, int readers) =>
        Assert.Equal(
            Enumerable.Repeat(mails, readers),
            Enumerable.Range(0, readers).Select(number => Site.Relay.ListTo(ModelSite.GetAddress(number)).Count)
        );
}
