using Broadsheet.Contracts;
using Broadsheet.Site;

namespace Broadsheet.Rendering.Themes.Checks;

/// <summary>Invented articles for <see cref="SamplePages"/>, with markup in every field.</summary>
internal static class SampleContent
{
    /// <summary>The attribute that <see cref="Markup"/> makes wherever it is not treated as text.</summary>
    public const string Trap = "data-injected";

    public const string Markup = $" {Trap}=1 \"'><i {Trap}>";

    /// <summary>Only the headlines of sponsored articles have this word.</summary>
    public const string SponsoredWord = "Loaves";

    public const string SponsorName = "Bakehouse";

    public const string MenuUrl = "/sample-menu";
    public const string ImprintUrl = "/sample-imprint";

    public static readonly DateTimeOffset Now = new(2026, 5, 3, 12, 0, 0, TimeSpan.Zero);

    private static readonly Picture Photo = new()
    {
        MediaId = new('a', 32),
        Width = 1600,
        Height = 900,
        Caption = Markup,
        Credit = Markup,
        Alt = Markup,
    };

    public static SiteOptions CreateSite(string language) =>
        new()
        {
            Name = "Gazette" + Markup,
            Description = Markup,
            Language = language,
            Footer = Markup,
            Rights = Markup,
            Editions = [new() { Language = language == "de" ? "en" : "de" }],
            Menu = [new() { Name = Markup, Address = MenuUrl }],
            Links = [new() { Name = Markup, Address = ImprintUrl }],
            Authors =
            [
                new()
                {
                    Name = "Writer" + Markup,
                    Role = Markup,
                    About = Markup,
                },
            ],
            Newsletters = [new() { Id = "daily", Name = Markup }],
            Tiers =
            [
                new()
                {
                    Id = "friend",
                    Name = Markup,
                    Currency = "EUR",
                    MonthlyPrice = 500,
                },
            ],
        };

    /// <summary>An article without any optional field.</summary>
    public static Article CreateBare(int number, string language) =>
        new()
        {
            Id = $"{number:D16}",
            Version = 1,
            Language = language,
            Section = [$"Section {number % 4}{Markup}"],
            Headline =
                string.Concat(Enumerable.Repeat(language == "fa" ? "کشتی به بندر بازگشت " : "The ferry is back ", 10))
                + Markup,
            Body = "<p>The first crossing was calm.</p>",
            FirstPublished = Now.AddHours(-number),
            Updated = Now.AddHours(-number),
            Source = new() { Name = Markup },
            Path = $"/section-{number % 4}/2026/05/03/ferry-{number:D16}",
        };

    /// <summary>A sponsored and corrected article, whose kind and number of pictures vary.</summary>
    public static Article CreateFull(int number, string language) =>
        CreateBare(number, language) with
        {
            Headline = SponsoredWord + Markup,
            SponsoredBy = SponsorName + Markup,
            Standfirst = Markup,
            Dateline = Markup,
            Kind = number % 5 == 4 ? ArticleKind.Opinion : ArticleKind.Analysis,
            Bylines = [new() { Name = "Writer" + Markup }, new() { Name = Markup }],
            Topics = [Markup],
            KeyPoints = [Markup],
            AlsoFrom = [new() { Name = Markup }],
            Pictures = [.. Enumerable.Repeat(Photo, number % 3 == 0 ? 5 : 1)],
            Updated = Now,
            Notes =
            [
                new()
                {
                    Kind = ArticleNoteKind.Correction,
                    Text = Markup,
                    Language = language,
                    Time = Now,
                },
            ],
        };
}
