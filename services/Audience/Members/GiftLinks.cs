using System.Security.Cryptography;
using Broadsheet.Audience.Readers;
using Broadsheet.Contracts;
using Broadsheet.Site.Members;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Members;

/// <summary>Makes, opens and revokes gift links.</summary>
internal sealed class GiftLinks(
    DocumentCollection<Member> records,
    MemberStore members,
    IOptions<AudienceOptions> options,
    TimeProvider time
)
{
    private static readonly TimeSpan Lifetime = TimeSpan.FromDays(14);
    private static readonly TimeSpan LimitPeriod = TimeSpan.FromDays(30);

    public List<GiftLink> ListOpen(Member? member) => [.. (member?.Gifts ?? []).Where(gift => gift.End > time.Now())];

    /// <summary>Makes a link unless the article has one. False if the member has reached the limit.</summary>
    public async Task<bool> GiveAsync(string memberId, string articleId)
    {
        var (now, secret) = (time.Now(), RandomNumberGenerator.GetHexString(32, lowercase: true));
        var link = new GiftLink($"{memberId}-{secret}", articleId, now, now + Lifetime);
        var stored = await members.ChangeAsync(memberId, known =>
            HasLink(known) || known.Gifts.Count(IsCounted) >= options.Value.GiftsPerMonth
                ? known
                : Keep(known, [.. known.Gifts, link with { Levels = members.ListLevels(known) }])
        );
        return HasLink(stored);

        bool HasLink(Member? member) => ListOpen(member).Exists(gift => gift.ArticleId == articleId);
    }

    public Task RevokeAsync(string memberId, string articleId) =>
        members.ChangeAsync(memberId, known =>
            Keep(
                known,
                known.Gifts.Select(gift => gift.ArticleId == articleId ? gift with { End = gift.Created } : gift)
            )
        );

    public async Task<ReaderAccess> OpenAsync(string token)
    {
        // Comparing hashes takes a time that tells nothing about the secret.
        var (giver, hash) = (await members.FindAsync(token.Split('-')[0]), Secrets.Hash(token));
        return ListOpen(giver).Find(gift => Secrets.Hash(gift.Token) == hash) is { } found
            ? new([.. members.ListLevels(giver).Union(found.Levels ?? [])], found.ArticleId)
            : ReaderAccess.None;
    }

    public async Task RemoveOldAsync(CancellationToken stopping)
    {
        DocumentQuery<Member> due = new(Member.ByGiftsExpire.LessThan(time.Now())) { OrderBy = Member.ByGiftsExpire };
        foreach (var member in await records.ListAsync(due, stopping))
            await records.ChangeAsync(member.Id, known => Keep(known, known.Gifts), stopping);
    }

    private bool IsCounted(GiftLink gift) => gift.Created + LimitPeriod > time.Now();

    private Member Keep(Member member, IEnumerable<GiftLink> gifts)
    {
        var kept = gifts.Where(IsCounted).ToList();
        return member with { Gifts = kept, GiftsExpire = kept.FirstOrDefault()?.Created + LimitPeriod };
    }
}
