using Broadsheet.Audience.Members;
using Broadsheet.Clients.Comments;
using Broadsheet.Contracts;
using Broadsheet.Site.Comments;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Comments;

/// <summary>Bans and watches the members who comment.</summary>
internal sealed class BanDesk(
    DocumentCollection<Comment> comments,
    CommentStore store,
    CommenterStore commenters,
    MemberStore members,
    TimeProvider time
)
{
    private static readonly Problem Missing = new("No such member has commented.", StatusCodes.Status404NotFound);

    public static Problem? CheckReason(CommentReason? reason) =>
        reason is { } given && Enum.IsDefined(given)
            ? null
            : new($"reason: give one of {string.Join(", ", Enum.GetNames<CommentReason>())}.");

    public async Task<Result<CommenterDetails>> FindAsync(string id) =>
        await FindKnownAsync(id) is { } commenter ? await commenters.DescribeAsync(commenter) : Missing;

    public async Task<List<CommenterDetails>> ListBannedAsync() =>
        await commenters.DescribeAllAsync(await commenters.ListBannedAsync());

    public async Task<Result<CommenterDetails>> BanAsync(string id, BanOrder order)
    {
        if (CheckReason(order.Reason) is { } unexplained)
            return unexplained;
        if (order.End <= time.Now())
            return new Problem("end: give a time in the future, or leave it out for a ban without an end.")
                .WithCode("timePassed")
                .At("end");
        if (await FindKnownAsync(id) is not { } commenter)
            return Missing;

        var reason = order.Reason!.Value;
        var reader = await members.FindReaderAsync(await members.FindAsync(commenter.MemberId));
        var mailboxes = reader is null ? [] : CommenterStore.HashMailbox(reader.Email!);
        var stored = await commenters.ChangeAsync(id, one => one.WithBan(new(reason, order.End), mailboxes));
        if (order.RemoveComments)
            await ChangeAllAsync(id, (comment, now) => comment.RemoveByBan(reason, now));
        return await commenters.DescribeAsync(stored);
    }

    /// <summary>Ends a ban. It can bring back the comments of any ban, also of one that has ended by itself.</summary>
    public async Task<Result<CommenterDetails>> LiftAsync(string id, bool restoresComments)
    {
        if (await FindKnownAsync(id) is null)
            return Missing;
        var stored = await commenters.ChangeAsync(id, one => one.WithBan(null, []));
        if (restoresComments)
            await ChangeAllAsync(id, CommentRules.UndoBan);
        return await commenters.DescribeAsync(stored);
    }

    public async Task<Result<CommenterDetails>> WatchAsync(string id, bool isWatched)
    {
        if (await commenters.FindAsync(id) is not { MemberId: not null })
            return Missing;
        var stored = await commenters.ChangeAsync(id, one => one with { IsWatched = isWatched });
        return await commenters.DescribeAsync(stored);
    }

    // Of an erased member only a running ban is left.
    private async Task<Commenter?> FindKnownAsync(string id) =>
        await commenters.FindAsync(id) is { } found
        && (found.MemberId is not null || found.FindBan(time.Now()) is not null)
            ? found
            : null;

    private async Task ChangeAllAsync(string memberId, Func<Comment, DateTimeOffset, Comment> rule)
    {
        foreach (var some in (await comments.ListAsync(new(Comment.ByMemberId.Is(memberId)), default)).Chunk(64))
            await Task.WhenAll(some.Select(comment => store.ChangeAsync(comment.Id, rule)));
    }
}
