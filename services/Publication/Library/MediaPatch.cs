using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Backup;
using Broadsheet.Site.Pictures;
using Broadsheet.Text;
using Broadsheet.Text.Json;

namespace Broadsheet.Publication.Library;

/// <summary>A change of a file in the media library (RFC 7396): a missing field stays, and null clears it.</summary>
internal sealed record MediaPatch
{
    private static readonly string[] Fields = ["caption", "credit", "alt", "keywords", "rights", "rightsEnd", "focus"];

    private HashSet<string> given = [];

    /// <summary>The caption that editors get when they choose the file; at most 2,000 characters.</summary>
    public string? Caption { get; init; }

    /// <summary>Photographer or agency; at most 300 characters.</summary>
    public string? Credit { get; init; }

    /// <summary>Alternative text of at most 2,000 characters; empty if the picture is decorative.</summary>
    public string? Alt { get; init; }

    /// <summary>Further words by which the library's search finds it; at most 2,000 characters.</summary>
    public string? Keywords { get; init; }

    /// <summary>The copyright notice and the terms of use; at most 2,000 characters.</summary>
    public string? Rights { get; init; }

    /// <summary>Time from which the picture is off the site (RFC 3339).</summary>
    public DateTimeOffset? RightsEnd { get; init; }

    /// <summary>The focal point of a picture; null for the one that was found at the upload.</summary>
    public FocalPoint? Focus { get; init; }

    public static Result<MediaPatch> Parse(byte[] json, TimeZoneInfo zone)
    {
        var (parsed, named) = (
            JsonInput.Parse<MediaPatch>(json, zone),
            JsonInput.Parse<Dictionary<string, JsonElement>>(json)
        );
        if (!parsed.Ok || !named.Ok)
            return parsed.Problem ?? named.Problem!;
        var patch = parsed.Value with { given = named.Value.Keys.ToHashSet() };
        if (patch.given.Except(Fields).FirstOrDefault() is { } unknown)
            return RequestFields.DescribeUnknown("", unknown, Fields);
        if (patch.Focus is { } focus && focus is not { X: >= 0 and <= 1, Y: >= 0 and <= 1 })
            return new Problem("focus: give x and y as fractions between 0 and 1, from the left and from the top.");
        (string Name, string? Text, int Limit)[] texts =
        [
            ("caption", patch.Caption, MediaEntry.MaxText),
            ("credit", patch.Credit, MediaEntry.MaxName),
            ("alt", patch.Alt, MediaEntry.MaxText),
            ("keywords", patch.Keywords, MediaEntry.MaxText),
            ("rights", patch.Rights, MediaEntry.MaxText),
        ];
        return Array.Find(texts, text => text.Text?.Length > text.Limit) is ({ } name, _, var limit)
            ? new Problem($"{name}: give at most {limit} characters.").WithCode("tooLong", ("count", limit)).At(name)
            : patch;
    }

    /// <summary>Whether it names a field that changes readers' pages.</summary>
    public bool ChangesRule() => given.Contains("rightsEnd") || given.Contains("focus");

    public MediaEntry ApplyTo(MediaEntry entry) =>
        entry with
        {
            Caption = Choose("caption", PlainText.ToLine(Caption), entry.Caption),
            Credit = Choose("credit", PlainText.ToLine(Credit), entry.Credit),
            Alt = Choose("alt", Alt is "" ? "" : PlainText.ToLine(Alt), entry.Alt),
            Keywords = Choose("keywords", PlainText.ToLine(Keywords), entry.Keywords),
            Rights = Choose("rights", PlainText.ToLine(Rights), entry.Rights),
        };

    /// <summary>The changed rule: the same object if it stays, and null if the picture needs none.</summary>
    public PictureRule? ApplyTo(PictureRule? rule, FocalPoint? masterFocus)
    {
        var focus = Focus is null
            ? null
            : new FocalPoint { X = Math.Abs(Math.Round(Focus.X, 2)), Y = Math.Abs(Math.Round(Focus.Y, 2)) };
        var next = new PictureRule
        {
            Focus = Choose("focus", focus == masterFocus ? null : focus, rule?.Focus),
            RightsEnd = Choose("rightsEnd", RightsEnd?.TruncateToMilliseconds(), rule?.RightsEnd),
        };
        return next == rule ? rule
            : next is { Focus: null, RightsEnd: null } ? null
            : next;
    }

    private T Choose<T>(string field, T patched, T current) => given.Contains(field) ? patched : current;
}
