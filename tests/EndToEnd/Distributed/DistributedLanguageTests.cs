using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Languages;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

[Trait("level", "all")]
public sealed class DistributedLanguageTests
{
    [Fact]
    public async Task An_uploaded_translation_reaches_every_service()
    {
        await using var site = new DistributedSite { NewsroomProcesses = 1, HostedServices = ["storage", "search"] };
        await site.InitializeAsync();

        await LanguageUploadTests.UploadAsync(site);

        Assert.Equal(204, (await ApiCall.SendAsync(site, "DELETE /api/site/languages/cy")).Status);
    }
}
