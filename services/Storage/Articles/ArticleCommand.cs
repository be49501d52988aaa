using Broadsheet.Contracts;
using Broadsheet.Storage.Copies;

namespace Broadsheet.Storage.Articles;

/// <summary>A request to change an article. <see cref="ArticleDecision"/> decides every one.</summary>
internal abstract record ArticleCommand
{
    /// <summary>The version that the sender has read; null if the command holds for any.</summary>
    public int? ExpectedVersion { get; init; }

    /// <summary>The sections to which the sender's key is limited, with spaces between them; null for all.</summary>
    public string? Sections { get; init; }

    /// <summary>The <see cref="StoredArticle.FormerPictures"/> of <see cref="Original"/>.</summary>
    public IReadOnlyList<string>? FormerPictures { get; init; }

    /// <summary>The article that the changed one translates; null if there is none.</summary>
    public Article? Original { get; init; }

    /// <summary>The article that the changed one translates, after the writes that wait for it.</summary>
    public StoredArticle? OriginalState { get; init; }

    /// <summary>The article's other writes that Ingestion has accepted and Storage has not applied.</summary>
    public WaitingWrites Waiting { get; init; } = WaitingWrites.None;

    /// <summary>The command for a translation of an article.</summary>
    public ArticleCommand WithOriginal(StoredArticle? original) =>
        original?.Article.RestrictedTo is null
            ? this with
            {
                OriginalState = original,
            }
            : this with
            {
                OriginalState = original,
                Original = original.Article,
                FormerPictures = original.FormerPictures,
            };

    /// <summary>A whole copy has arrived from a source or by <c>POST</c>.</summary>
    public sealed record Receive(ArticleReceived Copy) : ArticleCommand
    {
        /// <summary>The copy's embargo before a newer copy postponed it.</summary>
        public DateTimeOffset? SentEmbargo { get; } = Copy.Article.Embargo;
    }

    /// <summary>A copy no longer matches its article and becomes one of its own.</summary>
    public sealed record SplitOff(SourceCopy Copy) : ArticleCommand;

    /// <summary>The desk changes fields, now or at a time.</summary>
    /// <param name="Change">The change.</param>
    /// <param name="EarlierText">The version that <see cref="StoredArticle.EarlierTextVersion"/> names.</param>
    public sealed record Edit(ArticleEdit Change, Article? EarlierText = null) : ArticleCommand;

    /// <summary>An operator kills, revives or pins.</summary>
    public sealed record Order(ArticleOrdered Ordered) : ArticleCommand;

    public sealed record MovePlan(string PlanId, DateTimeOffset Time) : ArticleCommand;

    public sealed record CancelPlan(string PlanId) : ArticleCommand;

    /// <summary>The desk takes a proposal, now or as a plan.</summary>
    public sealed record TakeProposal(string ProposalId, string? By, DateTimeOffset? Time = null) : ArticleCommand;

    public sealed record IgnoreProposal(string ProposalId) : ArticleCommand;

    public sealed record RemovePicture(string MediumId, string? By) : ArticleCommand;

    /// <summary>Takes out a video, an audio file or a document that is being deleted.</summary>
    public sealed record RemoveFile(string MediumId) : ArticleCommand;

    /// <summary>The files of an uploaded recording have changed. Null means that it was deleted.</summary>
    public sealed record FollowRecording(string RecordingId, Playback? Playback) : ArticleCommand;

    public sealed record LinkStory(string Story) : ArticleCommand;

    /// <summary>The original of this translation is stopped or postponed.</summary>
    /// <param name="From">Its embargo so far. A translation with an earlier one was meant to be first.</param>
    /// <param name="Until">Its new embargo; null if it does not come out.</param>
    public sealed record HoldTranslation(DateTimeOffset? From, DateTimeOffset? Until) : ArticleCommand;

    /// <summary>The original of this translation has changed in a way that its readers must get too.</summary>
    public abstract record FollowOriginal(string OriginalId) : ArticleCommand
    {
        /// <summary>The article at which the change began, if it has passed through other translations.</summary>
        public string? RootId { get; init; }
    }

    /// <summary>The original has a new restriction. An empty list means that it was free.</summary>
    public sealed record FollowRestriction(string OriginalId, IReadOnlyList<string> From, IReadOnlyList<string> To)
        : FollowOriginal(OriginalId);

    /// <summary>The original's retraction was added, reworded or removed. Null means none.</summary>
    public sealed record FollowRetraction(string OriginalId, ArticleNote? From, ArticleNote? To)
        : FollowOriginal(OriginalId);

    /// <summary>The original, which may itself be a translation, was killed or revived.</summary>
    public sealed record FollowKill(StoredArticle Source) : FollowOriginal(Source.Id);

    /// <summary>The original's source has killed or withheld it.</summary>
    public sealed record FollowWithdrawal(string OriginalId) : FollowOriginal(OriginalId);

    /// <summary>Another article was pinned at this place.</summary>
    public sealed record DisplacePin(int Place) : ArticleCommand;

    /// <summary>The time of a plan, or the end of a pin, an embargo or the right to publish has come.</summary>
    public sealed record ApplyDue : ArticleCommand
    {
        /// <summary>
        /// The time up to which Storage has applied all that Ingestion accepted. Later embargoes and plans wait, unless
        /// a plan only takes the text from readers.
        /// </summary>
        public DateTimeOffset ClearUntil { get; init; } = DateTimeOffset.MaxValue;
    }

    /// <summary>Editors have added or removed the editions in these languages.</summary>
    public sealed record MoveToEdition(IReadOnlyList<string> Languages) : ArticleCommand;

    /// <summary>Editors have renamed or merged a section, a topic or an author.</summary>
    public sealed record Refile : ArticleCommand;

    /// <summary>An earlier release stored the article.</summary>
    public sealed record Upgrade(IReadOnlyList<StoredArticle> Versions) : ArticleCommand;

    /// <summary>Replaces the article with its tombstone, see <see cref="ArticleEraser"/>.</summary>
    public sealed record Erase(string Id, IReadOnlyList<string> Media) : ArticleCommand
    {
        /// <summary>Whether the article must be killed, and stays so.</summary>
        public bool KeepsKill { get; init; }

        /// <summary>The key or person that has ordered it.</summary>
        public string? By { get; init; }

        /// <summary>The tombstone of a killed article in a backup, which holds whatever state the site has.</summary>
        public StoredArticle? Restored { get; init; }

        /// <summary>For an expiry, the <see cref="ExpiryQuery.Cutoffs"/> by which the article must be old.</summary>
        public IReadOnlyDictionary<string, DateTimeOffset>? Cutoffs { get; init; }

        /// <summary>The expiry that a backup has for the article.</summary>
        public ExpiredItem? RestoredExpiry { get; init; }
    }
}
