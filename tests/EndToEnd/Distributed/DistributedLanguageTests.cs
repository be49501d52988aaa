using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Languages;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

[Collection("distributed")]
[Trait("level", "all")]
public sealed class DistributedLanguageTests(HostedDistributedSite site)
{
    [Fact]
    public async Task An_uploaded_translation_reaches_every_service()
    {
        await LanguageUploadTests.UploadAsync(site);

        Assert.Equal(204, (await ApiCall.SendAsync(site, "DELETE /api/site/languages/cy")).Status);
    }
}
