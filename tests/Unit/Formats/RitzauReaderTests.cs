using Broadsheet.Contracts;
using Xunit;
using static Broadsheet.Tests.Unit.Formats.WireSample;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>The XML of Ritzau.</summary>
public sealed class RitzauReaderTests
{
    private const string Item =
        "<RBNews><NewsID>n2</NewsID><HistID>MV-1</HistID><PublishDate>2026-05-03T12:00:00</PublishDate>"
        + "<strapline>NU/FLASH-U</strapline><headline>Broen er åben</headline><subtitle>Efter tre år</subtitle>"
        + "<town>Oster</town><content>&lt;p&gt;Bilerne kører over broen igen. /ritzau/&lt;/p&gt;</content>"
        + "<Priority>3</Priority><IPTCList><int>15000000</int></IPTCList><byLine>Mara Velde</byLine>"
        + "<byLineEmail>mara@wire.example</byLineEmail><Annuleret>false</Annuleret><TilRedaktionen/></RBNews>";

    [Fact]
    public void An_item_in_a_list_is_an_article()
    {
        var draft = ReadSingle($"<XMLNewsQueuedResponse><ListOfRBNews>{Item}</ListOfRBNews></XMLNewsQueuedResponse>");
        Assert.Equal(("MV-1", "Broen er åben", "Efter tre år"), (draft.Guid, draft.Headline, draft.Standfirst));
        Assert.Equal(("Oster", "Ritzau", "da"), (draft.Dateline, draft.SourceName, draft.Language));
        Assert.Equal("<p>Bilerne kører over broen igen.</p>", draft.Body);
        Assert.Equal(["Mara Velde", "Sport"], [.. draft.Bylines, .. draft.Topics]);
        // Danish time
        Assert.Equal(new DateTimeOffset(2026, 5, 3, 10, 0, 0, TimeSpan.Zero), draft.FirstPublished);
    }

    [Fact]
    public void A_cancelled_item_withdraws_all_versions() =>
        Assert.Equal(
            (ArticleStatus.Withdrawn, "MV-1"),
            ReadSingle(Item.Replace("<Annuleret>false", "<Annuleret>true")) is var draft
                ? (draft.Status, draft.Guid)
                : default
        );

    [Fact]
    public void An_embargo_in_the_note_to_editors_holds_the_item() =>
        Assert.Contains(
            "Embargo til fredag",
            ReadDoubts(Item.Replace("<TilRedaktionen/>", "<TilRedaktionen>Embargo til fredag" + "</TilRedaktionen>"))
        );
}
