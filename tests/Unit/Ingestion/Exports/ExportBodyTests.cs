using Broadsheet.Contracts;
using Broadsheet.Ingestion.Exports;
using Xunit;

namespace Broadsheet.Tests.Unit.Ingestion.Exports;

public sealed class ExportBodyTests
{
    [Theory]
    [InlineData("en", "fa", "<div lang=\"fa\" dir=\"rtl\"><p>A</p></div>")]
    [InlineData("fa", "en", "<div lang=\"en\" dir=\"ltr\"><p>A</p></div>")]
    [InlineData("en", "en", "<p>A</p>")]
    [InlineData("fa", "und", "<p>A</p>")]
    public void Text_in_another_language_than_the_site_is_marked(string site, string language, string expected)
    {
        var body = new ExportBody(new() { Language = site }, language, new Dictionary<string, string>(), true);

        Assert.Equal(expected, body.WritePage("<p>A</p>", []));
        Assert.Equal($"{expected}<!--more-->{expected}", body.WritePage($"<p>A</p>{Paywall.Marker}<p>A</p>", []));
        Assert.Equal("", body.WritePage("", []));
    }
}
