using Broadsheet.Stores.Documents;

namespace Broadsheet.Social.Posts;

/// <summary>Reads and changes the records of posts.</summary>
internal sealed class SocialPostStore(DocumentCollection<SocialPost> records, TimeProvider time)
{
    private const int MaxListed = 20;

    public DocumentCollection<SocialPost> Records => records;

    public Task<IReadOnlyList<SocialPost>> ListAsync(IEnumerable<string> articleIds, CancellationToken cancellation) =>
        records.ListAsync(new(SocialPost.ByArticle.In(articleIds)), cancellation);

    public Task<IReadOnlyList<SocialPost>> ListShowingAsync(string pictureId, CancellationToken cancellation) =>
        records.ListAsync(new(SocialPost.ByPicture.Has(pictureId)), cancellation);

    /// <summary>The first posts of each account that need a person's attention, by the account's id.</summary>
    public async Task<ILookup<string, SocialPost>> ListTroubledAsync(
        IEnumerable<string> accountIds,
        CancellationToken cancellation
    )
    {
        var isTroubled = SocialPost.ByState.In([SocialState.Failed, SocialState.Unknown, SocialState.NeedsPerson]);
        var found = new List<SocialPost>();
        // One list for all would let an account in an outage crowd out the others.
        foreach (var id in (await records.CountByAsync(SocialPost.ByAccount, accountIds, isTroubled)).Keys)
            found.AddRange(
                await records.ListAsync(
                    new(isTroubled, SocialPost.ByAccount.Is(id)) { Limit = MaxListed },
                    cancellation
                )
            );
        return found.ToLookup(post => post.AccountId);
    }

    public static DocumentQuery<SocialPost> SelectDue(string accountId, DateTimeOffset end) =>
        new(
            SocialPost.ByDue.AtLeast(DateTimeOffset.UnixEpoch),
            SocialPost.ByDue.AtMost(end),
            SocialPost.ByAccount.Is(accountId)
        )
        {
            OrderBy = SocialPost.ByDue,
        };

    /// <summary>
    /// A change by the sender. It cannot be cancelled, because it may record what a network has done.
    /// </summary>
    public async Task<SocialPost> ChangeAsync(SocialPost post, Func<SocialPost, SocialPost> change) =>
        (await records.UpsertAsync(post.Id, known => WithState(change(known ?? post)), default))!;

    /// <summary>
    /// Adds or changes a record, and has the sender look at it. A change that returns null does nothing.
    /// </summary>
    /// <returns>Whether the change was made.</returns>
    public async Task<bool> WakeAsync(SocialPost post, Func<SocialPost, SocialPost?> change, bool isRemoval = false)
    {
        SocialPost? changed = null;
        await records.UpsertAsync(post.Id, Wake, default);
        return changed is not null;

        SocialPost? Wake(SocialPost? known)
        {
            changed = change(known ?? post);
            if (changed is null)
                return known;
            var priority = changed.MayExist ? PostPriority.Correction : PostPriority.News;
            var isPendingRemoval = changed is { MayExist: true, Due: not null, Priority: PostPriority.Removal };
            if (isRemoval || isPendingRemoval || changed.IsEnded)
                priority = PostPriority.Removal;
            return WithState(changed with { Due = time.Now(), Priority = priority, Wakes = changed.Wakes + 1 });
        }
    }

    private static SocialPost WithState(SocialPost post) => post with { State = PostRules.GetState(post) };
}
