namespace Broadsheet.Tests.Unit.Rules;

/// <summary>
/// Expressions whose texts the product cuts before it matches them. They may do without a timeout, and their time is
/// measured up to this length only.
/// </summary>
internal static class RegexTextLengths
{
    private static readonly (string Texts, int Length, string Names)[] Table =
    [
        (
            "the end of a caption",
            300,
            "PictureCreditParser.InBrackets PictureCreditParser.Labelled PictureCreditParser.Copyright "
                + "PictureCreditParser.Says PictureCreditParser.Nobody PictureCreditParser.Leading "
                + "PictureCreditParser.Marked"
        ),
        (
            "a line",
            600,
            "BoilerplateClassifier.Box BoilerplateClassifier.CommentCount BoilerplateClassifier.Copyright "
                + "BoilerplateClassifier.Cookies BoilerplateClassifier.Marks BoilerplateClassifier.ReadingTime "
                + "BoilerplateClassifier.Invites BoilerplateClassifier.ReadMore BoilerplateClassifier.Things "
                + "BoilerplateClassifier.Devices BoilerplateClassifier.Watch BoilerplateClassifier.SignOff "
                + "BoilerplateClassifier.ShareThis"
        ),
        (
            "names of authors",
            1_000,
            "BylineParser.By BylineParser.ByBehind BylineParser.DateWord BylineParser.Place BylineParser.And "
                + "BylineParser.Role BylineParser.UpdatedWord BylineParser.HasClock "
                + "BylineParser.Pieces"
        ),
        (
            "a line",
            500,
            "DateParser.Iso DateParser.Asctime DateParser.DayMonthYear DateParser.MonthDayYear "
                + "DateParser.YearFirst DateParser.YearMonthDay DateParser.Numeric DateParser.Time"
        ),
        (
            "a line",
            300,
            "BreadcrumbParser.Label BreadcrumbParser.Other BreadcrumbParser.Names ShownAuthors.LabelledAuthor"
        ),
        ("a line", 200, "SavedTextFurniture.RightsOwner ShownDates.ShortYear"),
        (
            "names of an element",
            2_000,
            "BylineCandidates.Marks BylineCandidates.BesideName PageOutline.OutsideName "
                + "HeadlineFinder.Kicker ElementRoleClassifier.HiddenStyle"
        ),
        ("one name of an element", 80, "ElementRoleClassifier.BodyCompound " + "ElementRoleClassifier.LayoutState"),
        ("a language tag", 35, "LanguageTags.Tag"),
        ("a namespace", 300, "FeedElements.FormatNamespace"),
        (
            "an address",
            2_000,
            "PublicationDateFinder.InPath PublicationDateFinder.InName ArticleUrls.IdAtEnd EmbeddedMedium.NoContent "
                + "ShownAuthors.AuthorAddress"
        ),
        (
            "the beginning of a document, or a header",
            8_192,
            "FeedReader.Prolog DocumentDecoder.XmlEncoding DocumentDecoder.ContentTypeCharset PageDecoder.Charset"
        ),
    ];

    /// <summary>Maximum length in characters by the expression's name.</summary>
    public static IReadOnlyDictionary<string, int> All { get; } =
        Table
            .SelectMany(row => row.Names.Split(' ').Select(name => (Name: name, row.Length)))
            .ToDictionary(row => row.Name, row => row.Length);
}
