using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Storage.Articles;
using Xunit;

namespace Broadsheet.Tests.Unit.Storage;

/// <summary>Effects of received copies on the stored article.</summary>
public sealed class ArticleVersioningTests
{
    private static readonly DateTimeOffset Eight = new(2026, 5, 3, 8, 0, 0, TimeSpan.Zero);
    private static readonly DateTimeOffset Now = Eight.AddHours(12);
    private static readonly SiteOptions Site = new();

    private static ArticleReceived CreateCopy(
        string headline = "Bridge closed",
        double updated = 0,
        double received = 0,
        ArticleStatus status = ArticleStatus.Published,
        double first = 0
    ) =>
        new()
        {
            ReceiptId = Guid.Empty,
            ReceivedAt = Now.AddHours(received),
            Article = new Article
            {
                Id = "aaaaaaaaaaaaaaaa",
                Language = "en",
                Section = ["News"],
                Headline = headline,
                Body = "<p>x</p>",
                Topics = ["a", "b"],
                Status = status,
                FirstPublished = Eight.AddHours(first),
                Updated = Eight.AddHours(updated),
                Source = new Source { Name = "Gazette" },
            },
        };

    private static StoredArticle ApplyCopies(params ArticleReceived[] copies)
    {
        StoredArticle? current = null;
        foreach (var copy in copies)
            current = Decisions.Receive(current, copy, Site, copy.ReceivedAt) ?? current;
        return current!;
    }

    [Fact]
    public void The_first_copy_is_version_1_and_has_a_path()
    {
        var stored = ApplyCopies(CreateCopy());
        Assert.Equal(1, stored.Article.Version);
        Assert.Equal("/news/2026/05/03/bridge-closed-aaaaaaaaaaaaaaaa", stored.Article.Path);
        Assert.False(stored.Announced);
    }

    [Fact]
    public void The_same_copy_again_changes_nothing() =>
        Assert.Null(Decisions.Receive(ApplyCopies(CreateCopy()), CreateCopy(), Site, Now));

    [Fact]
    public void A_new_address_at_the_source_is_no_update_for_readers()
    {
        var moved = CreateCopy(received: 1);
        moved = moved with
        {
            Article = moved.Article with { Source = moved.Article.Source with { Address = "https://new.example/1" } },
        };
        var stored = ApplyCopies(CreateCopy(), moved);
        Assert.Equal((2, Eight), (stored.Article.Version, stored.Article.Updated));
        Assert.Equal("https://new.example/1", stored.Article.Source.Address);
    }

    [Fact]
    public void A_new_token_in_an_address_is_no_update_for_readers()
    {
        var (one, two) = (WithRecording("?token=one&t=1"), WithRecording("?token=two&t=2"));
        var stored = ApplyCopies(one, two with { ReceivedAt = Now.AddHours(1) });
        Assert.Equal((2, Eight), (stored.Article.Version, stored.Article.Updated));
        Assert.EndsWith("two&t=2", stored.Article.Audio[0].Address, StringComparison.Ordinal);

        static ArticleReceived WithRecording(string query) =>
            CreateCopy() with
            {
                Article = CreateCopy().Article with
                {
                    Audio = [new AudioFile { Address = "https://radio.example/talk.mp3" + query }],
                },
            };
    }

    [Fact]
    public void An_unchanged_newer_copy_adds_no_version_but_outdates_older_copies()
    {
        var stored = ApplyCopies(CreateCopy(), CreateCopy(updated: 2, received: 1));
        Assert.Equal(1, stored.Article.Version);
        Assert.Null(Decisions.Receive(stored, CreateCopy("Older", updated: 1, received: 2), Site, Now));
    }

    [Fact]
    public void A_newer_changed_copy_becomes_the_next_version()
    {
        var first = ApplyCopies(CreateCopy()) with { Announced = true };
        var next = Decisions.Receive(first, CreateCopy("Bridge open", updated: 1, received: 1), Site, Now.AddHours(1))!;
        Assert.Equal(2, next.Article.Version);
        Assert.Equal(first.Revision + 1, next.Revision);
        Assert.False(next.Announced);
        Assert.Equal("/news/2026/05/03/bridge-open-aaaaaaaaaaaaaaaa", next.Article.Path);
        Assert.Equal(Eight.AddHours(1), next.Article.Updated);
    }

    [Fact]
    public void An_older_copy_changes_nothing_whenever_it_comes() =>
        Assert.Null(
            Decisions.Receive(
                ApplyCopies(CreateCopy(), CreateCopy("Correction", updated: 2, received: 1)),
                CreateCopy("Older", updated: 1, received: 5),
                Site,
                Now
            )
        );

    [Fact]
    public void The_later_accepted_copy_wins_if_update_times_are_equal()
    {
        var stored = ApplyCopies(CreateCopy(), CreateCopy("Edited in silence", received: 3));
        Assert.Equal("Edited in silence", stored.Article.Headline);
        Assert.Equal(Now.AddHours(3), stored.Article.Updated);
        Assert.Null(Decisions.Receive(stored, CreateCopy("Came late", received: 2), Site, Now));
    }

    [Fact]
    public void The_time_of_first_publication_only_moves_back()
    {
        Assert.Equal(
            Eight,
            ApplyCopies(CreateCopy(), CreateCopy("Other", updated: 5, received: 1, first: 5)).Article.FirstPublished
        );
        var earlier = ApplyCopies(CreateCopy(), CreateCopy(updated: 5, received: 1, first: -24));
        Assert.Equal("/news/2026/05/02/bridge-closed-aaaaaaaaaaaaaaaa", earlier.Article.Path);
    }

    [Fact]
    public void The_path_stays_while_headline_section_and_day_do()
    {
        var stored = ApplyCopies(CreateCopy());
        stored = stored with
        {
            Article = stored.Article with { Path = "/news/2026/05/03/made-by-an-older-release-aaaaaaaaaaaaaaaa" },
        };
        var next = Decisions.Receive(
            stored,
            CreateCopy(updated: 1, received: 1) with
            {
                Article = CreateCopy(updated: 1).Article with { Body = "<p>y</p>" },
            },
            Site,
            Now
        )!;
        Assert.Equal(stored.Article.Path, next.Article.Path);
    }

    [Fact]
    public void A_withdrawal_changes_only_the_status()
    {
        var stored = ApplyCopies(
            CreateCopy(),
            CreateCopy("", updated: 1, received: 1, status: ArticleStatus.Withdrawn)
        );
        Assert.Equal(
            (ArticleStatus.Withdrawn, 2, "Bridge closed"),
            (stored.Article.Status, stored.Article.Version, stored.Article.Headline)
        );
        Assert.Null(Decisions.Receive(stored, CreateCopy("Older copy", updated: 0.5, received: 2), Site, Now));
        Assert.Equal(
            (ArticleStatus.Published, 3),
            ApplyCopies(
                CreateCopy(),
                CreateCopy(updated: 1, received: 1, status: ArticleStatus.Withdrawn),
                CreateCopy(updated: 2, received: 2)
            )
                is var restored
                ? (restored.Article.Status, restored.Article.Version)
                : default
        );
    }

    [Fact]
    public void A_withdrawal_that_arrives_before_its_article_wins()
    {
        var stored = ApplyCopies(
            CreateCopy("", updated: 1, received: 1, status: ArticleStatus.Withdrawn),
            CreateCopy()
        );
        Assert.Equal(ArticleStatus.Withdrawn, stored.Article.Status);
        Assert.Equal(
            "Bridge closed",
            ApplyCopies(
                CreateCopy("", updated: 1, received: 1, status: ArticleStatus.Withdrawn),
                CreateCopy(updated: 2, received: 2)
            ).Article.Headline
        );
    }

    private const string Address = "https://example.org/a.jpg?b=1&c=2";

    private static ArticleReceived CreateCopyWithPicture(
        bool hasLocalPictures,
        string body = "<p>x</p>",
        double received = 0,
        string headline = "Bridge closed"
    )
    {
        var copy = CreateCopy(headline, received: received);
        var localPicture = new Picture
        {
            Address = Address,
            MediaId = new string('a', 32),
            Width = 900,
            Height = 600,
            Colour = "#123456",
        };
        return copy with
        {
            Article = copy.Article with
            {
                Body = body,
                Pictures = body.Contains("<img", StringComparison.Ordinal)
                    ? hasLocalPictures
                        ? [localPicture]
                        : []
                    : [hasLocalPictures ? localPicture : new Picture { Address = Address, Width = 90 }],
                Videos =
                [
                    new Video
                    {
                        Address = "https://example.org/a.mp4",
                        Poster = Address,
                        Still = hasLocalPictures ? localPicture : null,
                        Captions =
                        [
                            new CaptionTrack
                            {
                                Address = "https://example.org/a.vtt",
                                Text = hasLocalPictures ? "WEBVTT" : null,
                            },
                        ],
                    },
                ],
            },
        };
    }

    [Theory]
    [InlineData("<p>x</p>")]
    [InlineData("<p>x</p><img src=\"https://example.org/a.jpg?b=1&amp;c=2\" alt=\"\">")]
    public void Added_pictures_create_a_version_but_keep_the_update_time(string body)
    {
        var stored = ApplyCopies(
            CreateCopyWithPicture(hasLocalPictures: false, body),
            CreateCopyWithPicture(hasLocalPictures: true, body, received: 1)
        );
        Assert.Equal((2, Eight), (stored.Article.Version, stored.Article.Updated));
        Assert.Equal(new string('a', 32), Assert.Single(stored.Article.Pictures).MediaId);
        Assert.False(stored.Announced);
    }

    [Theory]
    [InlineData("<p>x</p>")]
    [InlineData("<p>x</p><img src=\"https://example.org/a.jpg?b=1&amp;c=2\" alt=\"\">")]
    public void A_correction_with_unavailable_pictures_keeps_the_stored_ones(string body)
    {
        var stored = ApplyCopies(
            CreateCopyWithPicture(hasLocalPictures: true, body),
            CreateCopyWithPicture(hasLocalPictures: false, body, received: 1, headline: "Bridge open")
        );
        Assert.Equal((2, "Bridge open"), (stored.Article.Version, stored.Article.Headline));
        Assert.True(stored.Article.Updated > Eight);
        var picture = Assert.Single(stored.Article.Pictures);
        Assert.Equal((new string('a', 32), 900, "#123456"), (picture.MediaId, picture.Width, picture.Colour));
        Assert.Equal(new string('a', 32), stored.Article.Videos[0].Still!.MediaId);
        Assert.Equal("WEBVTT", stored.Article.Videos[0].Captions![0].Text);
        Assert.Equal(
            1,
            ApplyCopies(
                CreateCopyWithPicture(hasLocalPictures: true, body),
                CreateCopyWithPicture(hasLocalPictures: false, body, received: 1)
            ).Article.Version
        );
    }

    [Fact]
    public void A_correction_without_a_picture_removes_the_stored_one() =>
        Assert.Empty(
            ApplyCopies(CreateCopyWithPicture(hasLocalPictures: true), CreateCopy(received: 1)).Article.Pictures
        );
}
