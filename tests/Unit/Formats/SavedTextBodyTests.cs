using Xunit;
using static Broadsheet.Tests.Unit.Formats.SavedTextSample;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>
/// Lines around and between the paragraphs of a page saved as text are not its body, and sentences that only look
/// alike are.
/// </summary>
public sealed class SavedTextBodyTests
{
    [Theory]
    [InlineData("SHARE")]
    [InlineData("Share this article")]
    [InlineData("SHARE THIS ARTICLE\nLowmere Gazette News Roku")]
    [InlineData("Share\nTweet\nWhatsApp\nCopy link")]
    [InlineData("Facebook Twitter WhatsApp Telegram Email Print")]
    [InlineData("Teilen auf Facebook\nArtikel drucken")]
    [InlineData("Partager sur Facebook")]
    [InlineData("Compartir en WhatsApp")]
    [InlineData("اشتراک‌گذاری")]
    [InlineData("Watch the Gazette on Apple TV, Android TV and Fire TV")]
    [InlineData("Watch us live on Roku!")]
    [InlineData("Download our app from the App Store")]
    [InlineData("Download our app for the latest news wherever you are.")]
    [InlineData("Subscribe to our newsletter")]
    [InlineData("Sign up for our newsletter and get the best stories every morning.")]
    [InlineData("Follow us on Facebook, X and Telegram")]
    [InlineData("Follow us on Telegram for breaking news.")]
    [InlineData("Abonnieren Sie unseren Newsletter.")]
    [InlineData("Inscrivez-vous à notre newsletter.")]
    [InlineData("Suscríbete a nuestro boletín.")]
    [InlineData("Подписывайтесь на наш канал в Telegram.")]
    [InlineData("ما را در تلگرام دنبال کنید")]
    [InlineData("Advertisement")]
    [InlineData("Related articles\n\nHarbour toll rises\n\nThe flood of 1984 in pictures")]
    [InlineData("Most popular\n1. Harbour toll rises\n2. The flood of 1984 in pictures\n3. Ten bridges")]
    [InlineData("Copyright © 2026 Lowmere Gazette. All rights reserved.")]
    [InlineData("© 2026 Lowmere Gazette Ltd")]
    [InlineData("Alle Rechte vorbehalten.")]
    [InlineData("We use cookies to improve your experience. Accept all cookies.")]
    [InlineData("Mehr zum Thema\n\nHafengebühr steigt")]
    [InlineData("À lire aussi\n\nLe péage du port augmente")]
    [InlineData(
        "The Lowmere Gazette’s website can also be accessed at the following alternate addresses:\n\nwww.lowmere-gazette.example\n\nwww.gazette-mirror.example"
    )]
    public void Boilerplate_below_the_last_paragraph_is_removed_from_the_body(string bottom)
    {
        Assert.Equal(
            ToExpectedBody(First, Second, Third),
            ReadDraft(CreatePage("News › Local\n\n" + Headline, bottom)).Body
        );
        Assert.Equal(
            ToExpectedBody(First, Second, Third),
            ReadDraft(CreatePage(Headline, "Share\n\n" + bottom + "\n\nBack to top")).Body
        );
    }

    [Fact]
    public void Removed_lines_are_reported() =>
        Assert.Equal(
            ["Removed the line “Menu”.", "Removed the line “SHARE”.", "Removed the line “Gazette on Roku”."],
            ReadDraft(CreatePage("Menu\n\n" + Headline, "SHARE\nGazette on Roku")).Changes
        );

    [Theory]
    [InlineData("Lowmere v Oster", "Velm v Halder", "Selm v Reedham")]
    [InlineData("Tickets are also available at:", "www.tickets.example")]
    [InlineData("Drivers find alternative routes here: roads.example")]
    [InlineData("Mara Velde")]
    public void Short_lines_below_the_last_paragraph_stay(params string[] lines) =>
        Assert.Equal(
            ToExpectedBody([First, Second, Third, .. lines]),
            ReadDraft(CreatePage(Headline, string.Join('\n', lines) + "\n\nSHARE")).Body
        );

    [Theory]
    [InlineData("Read more", "A ship that never sailed came home on Friday.")]
    [InlineData("Comments (12)", "Hans: I have waited forty years for this, and now it comes.")]
    public void Sentences_below_the_heading_of_a_box_stay_and_are_doubted(string heading, string sentence)
    {
        var draft = ReadDraft(CreatePage(Headline, $"{heading}\n\n{sentence}"));
        Assert.EndsWith($"<h2>{heading}</h2>\n<p>{sentence}</p>", draft.Body);
        Assert.Contains(heading, Assert.Single(draft.Doubts));
    }

    [Theory]
    [InlineData("Advertisement")]
    [InlineData("Story continues below advertisement")]
    [InlineData("READ MORE: Harbour toll rises")]
    [InlineData("Also read | Harbour toll rises")]
    [InlineData("Lesen Sie auch: Hafengebühr steigt")]
    [InlineData("Sign up for our newsletter")]
    [InlineData("Related stories\n\nHarbour toll rises\n\nThe flood in pictures")]
    [InlineData("Share\nTweet")]
    public void Boilerplate_between_paragraphs_is_removed_from_the_body(string between) =>
        Assert.Equal(
            ToExpectedBody(First, Second, Third),
            ReadDraft($"{Headline}\n\n{First}\n\n{between}\n\n{Second}\n\n{Third}").Body
        );

    [Theory]
    [InlineData("Visitors who watched on the hall's own Roku channel asked why nobody bowed first.")]
    [InlineData("He asked them to share this article of faith with their children.")]
    [InlineData("The newsletter of the harbour guild, first printed in 1802, will appear again.")]
    [InlineData("Plans can be seen at www.harbour.example, the council said on Tuesday.")]
    [InlineData("The council's website can be reached at harbour.example, she added.")]
    [InlineData("Subscribe or perish, the guild told its members in 1802.")]
    [InlineData("Follow the money, the mayor told the council, and it did.")]
    [InlineData("Advertisement, she said, had never been the guild's business.")]
    [InlineData("All that is left of the old mirror of the sea is a mirror in the hall.")]
    [InlineData("Comments were not answered.")]
    [InlineData("He declined.")]
    [InlineData("Fans must accept all cookies before they can buy a ticket, the club said.")]
    [InlineData("“Follow us on Facebook,” the banner read.")]
    [InlineData("“Facebook and Twitter are where the harbour lives now,” she said.")]
    [InlineData("The photo: a grey wall, a grey sea, and nobody in sight, as the jury put it.")]
    [InlineData("They cited one source: the harbour master herself.")]
    [InlineData("She wrote to the province (twice).")]
    public void Sentences_that_resemble_boilerplate_stay_in_the_body(string sentence)
    {
        Assert.Equal(
            ToExpectedBody(First, sentence, Second, Third),
            ReadDraft($"{Headline}\n\n{First}\n\n{sentence}\n\n{Second}\n\n{Third}\n\nSHARE").Body
        );
        Assert.Equal(
            ToExpectedBody(First, Second, Third, sentence),
            ReadDraft($"{Headline}\n\n{First}\n\n{Second}\n\n{Third}\n\n{sentence}\n\nSHARE THIS ARTICLE").Body
        );
    }

    [Theory]
    [InlineData(
        "The Lowmere Gazette’s website can also be accessed at the following alternate addresses:\n\nwww.gazette.example\n\nmirror.example",
        "https://www.gazette.example|https://mirror.example"
    )]
    [InlineData(
        "This newspaper's website can also be reached at these addresses:\nwww.gazette.example\nmirror.example",
        "https://www.gazette.example|https://mirror.example"
    )]
    [InlineData(
        "If our site is blocked, use one of these mirrors: https://a.example/en and http://b.example",
        "https://a.example/en|http://b.example"
    )]
    [InlineData("Mirror: https://mirror.example/", "https://mirror.example")]
    [InlineData("Alternate addresses: a.example, b.example", "https://a.example|https://b.example")]
    [InlineData(
        "Unsere Website ist auch unter diesen Adressen erreichbar:\n\na.example\nb.example",
        "https://a.example|https://b.example"
    )]
    [InlineData(
        "وب‌سایت ما از این نشانی‌ها نیز در دسترس است:\n\na.example\nb.example",
        "https://a.example|https://b.example"
    )]
    public void Alternate_addresses_of_the_source_are_extracted_from_the_body(string block, string addresses)
    {
        var draft = ReadDraft(CreatePage(Headline, block + "\n\nSHARE THIS ARTICLE"));
        Assert.Equal(addresses, string.Join('|', draft.AlternateAddresses));
        Assert.Equal(ToExpectedBody(First, Second, Third), draft.Body);
    }
}
