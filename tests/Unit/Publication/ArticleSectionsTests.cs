using Broadsheet.Clients.Storage;
using Broadsheet.Publication.Library;
using Xunit;

namespace Broadsheet.Tests.Unit.Publication;

/// <summary>Without Storage, the library cannot tell what lies within a section limit.</summary>
public sealed class ArticleSectionsTests
{
    [Theory]
    [InlineData("sport", 503)]
    [InlineData(null, null)]
    public async Task Only_a_caller_with_a_section_limit_needs_Storage(string? limit, int? status)
    {
        using var service = new AbsentService();
        var storage = new StorageClient(service, TimeProvider.System, null!, null!);
        var entry = new MediaEntry { Id = new string('a', 32), ArticleId = new string('b', 16) };

        var found = await ArticleSections.FindAsync(storage, [entry], limit, TestContext.Current.CancellationToken);

        Assert.Equal(status, found.Problem?.Status);
    }
}
