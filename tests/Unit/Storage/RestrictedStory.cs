using System.Text.Json;
using Broadsheet.Content.Articles;
using Broadsheet.Content.Pictures;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Ingestion.Intake.Api;
using Broadsheet.Storage.Articles;
using Xunit;
using static Broadsheet.Tests.Unit.Storage.CopySamples;

namespace Broadsheet.Tests.Unit.Storage;

/// <summary>
/// A restricted article and its translations, changed by the rules of Ingestion and Storage. Everything that is for
/// members has the word "secret".
/// </summary>
internal sealed class RestrictedStory
{
    private const string Host = "https://pictures.example/";

    private readonly List<StoredArticle> stored = [];
    private readonly HashSet<string?> killed = [];
    private DateTimeOffset now = Eight;

    public RestrictedStory() => Post(0, First with { RestrictedTo = ["paid"] });

    public static Picture[] Photos { get; } =
    [
        .. "lead secret-one secret-two open secret-inline"
            .Split()
            .Select(
                (name, place) =>
                    new Picture
                    {
                        Address = Host + name,
                        MediaId = $"{place:x32}",
                        Caption = name,
                    }
            ),
    ];

    /// <summary>The first version, without its restriction.</summary>
    public static ArticleRequest First { get; } =
        new()
        {
            Headline = "Harbour accounts",
            Language = "en",
            Pictures = Photos,
            Body =
                $"<p>Open</p><figure><img src=\"{Host}open\"></figure>{Paywall.Marker}"
                + $"<p>secret</p><figure><img src=\"{Host}secret-inline\"></figure><p>secret end</p>",
        };

    public int Count => stored.Count;

    /// <summary>The original at 0, then the translations.</summary>
    public Article this[int index] => stored[index].Article;

    public string ReadPublic(int index) =>
        JsonSerializer.Serialize(Paywall.Split(this[index]) with { Restricted = null });

    /// <summary>The article as a client that knows no paywall sends it back.</summary>
    public ArticleRequest Read(int index) =>
        ArticleDocument.FromArticle(this[index]) with
        {
            RestrictedTo = null,
            Updated = null,
        };

    public void Translate(int index, ArticleRequest sent) =>
        Post(
            Count,
            sent with
            {
                Language = "de",
                TranslationOf = new() { Id = this[index].Id, Version = 1 },
            }
        );

    public void Post(int index, ArticleRequest sent)
    {
        var draft = sent.ToDraft() with { Guid = $"story {index}" };
        var article = ArticleNormalizer.ToArticle(draft, ClientDefaults.Create(DefaultSite, null), now).Value!;
        var copy = new ArticleReceived
        {
            ReceiptId = Guid.Empty,
            ReceivedAt = now,
            Article = Attach(article),
            Origin = new() { By = "desk", IsDesk = true },
        };
        Execute(index, new ArticleCommand.Receive(copy), article.TranslationOf);
    }

    public void Patch(int index, object fields, bool isScheduled = false)
    {
        var patch = JsonSerializer.SerializeToNode(fields, JsonDefaults.Options)!.AsObject();
        var parsed = ArticlePatch.Apply(this[index], patch, DefaultSite, now);
        Assert.Null(parsed.Problem);
        var edit = parsed.Value! with
        {
            Article = Attach(parsed.Value.Article),
            Time = isScheduled ? now.AddSeconds(1) : null,
        };
        Execute(index, new ArticleCommand.Edit(edit), edit.Article.TranslationOf);
        if (isScheduled)
            Execute(index, new ArticleCommand.ApplyDue(), edit.Article.TranslationOf);
    }

    public void Kill(Picture picture)
    {
        killed.Add(picture.MediaId);
        foreach (var index in Enumerable.Range(0, Count))
            Execute(index, new ArticleCommand.RemovePicture(picture.MediaId!, null));
    }

    public void Execute(int index, ArticleCommand command, OriginalLink? link = null)
    {
        var current = stored.ElementAtOrDefault(index);
        link ??= current?.Article.TranslationOf;
        command = command with { Original = stored.Find(other => other.Id == link?.Id)?.Article };
        var next = Decisions.Decide(current, command, DefaultSite, now) ?? current!;
        if (current is null)
            stored.Add(next);
        else
            stored[index] = next;
        now = now.AddMinutes(1);
    }

    private Article Attach(Article article) =>
        PictureAttacher.WithMedia(
            ArticlePictures.Remove(article, picture => killed.Contains(picture.MediaId)),
            Photos.ToDictionary(
                picture => picture.MediaId!,
                picture => new Medium
                {
                    Id = picture.MediaId!,
                    Width = 800,
                    Height = 600,
                    Focus = new() { X = 0.5, Y = 0.5 },
                }
            )
        );
}
