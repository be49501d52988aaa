using Broadsheet.Clients.Storage;
using Broadsheet.Hosting;
using Broadsheet.Publication.Library;
using Xunit;

namespace Broadsheet.Tests.Unit.Publication;

/// <summary>Without Storage, the library cannot tell what lies within a section limit.</summary>
public sealed class ArticleSectionsTests
{
    [Fact]
    public async Task Only_a_caller_with_a_section_limit_needs_Storage()
    {
        using var service = new AbsentService();
        var storage = new StorageClient(service, TimeProvider.System, null!, null!);
        var entry = new MediaEntry { Id = new string('a', 32), ArticleId = new string('b', 16) };

        await ArticleSections.FindAsync(storage, [entry], null, default);
        await Assert.ThrowsAsync<OutageException>(() => ArticleSections.FindAsync(storage, [entry], "sport", default));
    }
}
