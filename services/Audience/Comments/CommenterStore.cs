using Broadsheet.Audience.Account;
using Broadsheet.Clients.Comments;
using Broadsheet.Contracts;
using Broadsheet.Hosting.People;
using Broadsheet.Site.Comments;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Comments;

/// <summary>Reads and changes the records of the members who comment.</summary>
internal sealed class CommenterStore(
    DocumentCollection<Commenter> commenters,
    DocumentCollection<Comment> comments,
    TimeProvider time
)
{
    /// <summary>The hashes of an address, with and without its part after a plus sign.</summary>
    public static string[] HashMailbox(string email) =>
        [
            .. new[] { email, SignUpLimits.GetMailbox(email) }
                .Select(one => DataSubject.DeriveId(PersonKind.Reader, one))
                .Distinct(),
        ];

    public static DocumentQuery<Comment> Select(string memberId, CommentState state) =>
        new(Comment.ByMemberId.Is(memberId), Comment.ByState.Is(state)) { OrderBy = Comment.ByOrder };

    /// <summary>The member's record, or the one that a merged account has brought; null if there is none.</summary>
    public async Task<Commenter?> FindAsync(string memberId) =>
        await commenters.FindAsync(memberId, default)
        ?? (await commenters.ListAsync(new(Commenter.ByMemberId.Is(memberId)), default)).MaxBy(one => one.Changed);

    public async Task<string> FindNameAsync(string memberId) => (await FindAsync(memberId))?.Name ?? "";

    /// <summary>The running ban of an account, or of another one with the same mailbox.</summary>
    public async Task<CommentBan?> FindBanAsync(string memberId, string email)
    {
        List<Commenter?> records = [await FindAsync(memberId)];
        foreach (var hash in HashMailbox(email))
            records.AddRange(await commenters.ListAsync(new(Commenter.ByMailbox.Has(hash)), default));
        return records.Select(commenter => commenter?.FindBan(time.Now())).FirstOrDefault(ban => ban is not null);
    }

    public async Task<List<Commenter>> ListBannedAsync()
    {
        var found = await commenters.ListAsync(new(Commenter.ByHasBan.Is(true)), default);
        return [.. found.Where(one => one.FindBan(time.Now()) is not null).OrderByDescending(one => one.Changed)];
    }

    public Task<long> CountAsync(string memberId, CommentState state) =>
        comments.CountAsync(Select(memberId, state), default);

    public async Task<CommenterDetails> DescribeAsync(Commenter commenter) => (await DescribeAllAsync([commenter]))[0];

    public async Task<List<CommenterDetails>> DescribeAllAsync(List<Commenter> records)
    {
        var ids = records.ConvertAll(commenter => commenter.MemberId ?? commenter.Id);
        var published = await CountByMemberAsync(CommentState.Published);
        var rejected = await CountByMemberAsync(CommentState.Rejected);
        return
        [
            .. records.Zip(ids, (commenter, id) =>
                new CommenterDetails(
                    id,
                    commenter.Name,
                    published.GetValueOrDefault(id),
                    rejected.GetValueOrDefault(id),
                    commenter.IsWatched,
                    commenter.FindBan(time.Now())
                )
            ),
        ];

        Task<Dictionary<string, long>> CountByMemberAsync(CommentState state) =>
            comments.CountByAsync(Comment.ByMemberId, ids, Comment.ByState.Is(state));
    }

    /// <summary>Describes each of some members, also one without a record.</summary>
    public async Task<Dictionary<string, CommenterDetails>> DescribeMembersAsync(List<string> memberIds)
    {
        var own = await commenters.FindAllAsync(memberIds, default);
        var others = memberIds.Except(own.Keys).ToList();
        var merged = others is [] ? [] : await commenters.ListAsync(new(Commenter.ByMemberId.In(others)), default);
        var records = memberIds.ConvertAll(id =>
            own.GetValueOrDefault(id) ?? merged.Where(one => one.MemberId == id).MaxBy(one => one.Changed) ?? new(id)
        );
        return memberIds.Zip(await DescribeAllAsync(records)).ToDictionary();
    }

    /// <summary>Changes a member's record, which is created if there is none.</summary>
    public async Task<Commenter> ChangeAsync(string memberId, Func<Commenter, Commenter> change)
    {
        var id = (await FindAsync(memberId))?.Id ?? memberId;
        var stored = await commenters.UpsertAsync(
            id,
            known =>
            {
                var next = change(known ?? new(id) { MemberId = memberId });
                return next == known ? known : next with { Changed = RecordKeys.Advance(next.Changed, time.Now()) };
            },
            default
        );
        return stored!;
    }
}
