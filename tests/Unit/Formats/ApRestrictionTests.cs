using Broadsheet.Contracts;
using Xunit;
using static Broadsheet.Tests.Unit.Formats.WireSample;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>Items that AP does not release for every reader go to review.</summary>
public sealed class ApRestrictionTests
{
    private const string FromApi = """ "uri":"https://api.ap.org/media/v/content/1" """;
    private const string News = """ "signals":["newscontent"] """;
    private const string EditorialUse =
        "This content is intended for editorial use only. For other uses, additional clearances may be required.";

    [Theory]
    [InlineData(""" "signals":["APWhollyOwned"] """, "newscontent")]
    [InlineData(""" "signals":[] """, "newscontent")]
    [InlineData(FromApi, "newscontent")]
    [InlineData(""" "signals":["newscontent","Test"] """, "a test")]
    [InlineData(News + ""","editorialtypes":["Disregard"] """, "disregard")]
    [InlineData(News + ""","usageterms":["No online use"] """, "“No online use”")]
    [InlineData(News + $""","usageterms":["{EditorialUse}","No Use in Japan"] """, "“No Use in Japan”")]
    [InlineData(News + $""","usageterms":"{EditorialUse} Print only." """, "Print only.")]
    public void A_restricted_item_goes_to_review_with_the_reason(string fields, string reason) =>
        Assert.Contains(reason, ReadDoubts(CreateItem(fields)));

    [Theory]
    [InlineData(FromApi + "," + News)]
    [InlineData(""" "signals":["APWhollyOwned","NewsContent","explicitcontent"] """)]
    [InlineData(News + ""","editorialtypes":["Lead","Correction"] """)]
    [InlineData(News + ""","usageterms":[] """)]
    [InlineData(News + $""","usageterms":["{EditorialUse}","Included in your plan."] """)]
    [InlineData(""" "uri":"https://archive.example/1" """)]
    public void News_without_a_restriction_is_published(string fields) =>
        Assert.Equal("Ferry test ends", ReadSingle(CreateItem(fields)).Headline);

    [Theory]
    [InlineData(""" "pubstatus":"canceled" """)]
    [InlineData(""" "editorialtypes":["Kill"],"signals":[],"usageterms":["No online use"] """)]
    public void A_kill_needs_no_signal(string fields) =>
        Assert.Equal(ArticleStatus.Withdrawn, ReadSingle(CreateItem(FromApi + "," + fields)).Status);

    private static string CreateItem(string fields) =>
        $$"""{"altids":{"itemid":"1"},"headline":"Ferry test ends","body_text":"It sails.",{{fields}}}""";
}
