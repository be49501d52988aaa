using Broadsheet.Text;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

public sealed class LanguageTagsTests
{
    [Theory]
    [InlineData("en_gb", "en-GB")]
    [InlineData("zh-hant-tw", "zh-Hant-TW")]
    [InlineData("iw", "he")]
    [InlineData("zul", "zul")]
    [InlineData("tw", null)]
    [InlineData("zxx zul", null)]
    [InlineData("", null)]
    public void Tags_of_known_languages_get_their_canonical_spelling(string tag, string? canonical) =>
        Assert.Equal(canonical, LanguageTags.ToCanonical(tag));
}
