using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Broadsheet.Social.Accounts;
using Broadsheet.Social.Posts;

namespace Broadsheet.Social.Desk;

/// <summary>The article of a request.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Story">Its state; null if it is not stored yet, or erased.</param>
/// <param name="Limit">The caller's section limit.</param>
/// <param name="Accounts">All accounts, also disconnected ones.</param>
/// <param name="Posts">Its records.</param>
internal sealed record PostTarget(
    string Id,
    ArticleState? Story,
    string? Limit,
    IReadOnlyList<SocialAccount> Accounts,
    IReadOnlyList<SocialPost> Posts
)
{
    public bool IsPublic => Story?.State == ArticleStates.Published;

    public SocialPost GetPost(SocialAccount account) =>
        Posts.FirstOrDefault(post => post.AccountId == account.Id) ?? SocialPost.Create(Id, account.Id);

    /// <summary>Whether the caller may post to an account: it must share a section with the caller's limit.</summary>
    public bool Reaches(SocialAccount account, SiteOptions site)
    {
        if (Limit is null || site.GetTaxonomy().FollowRenames(account.Sections) is not { } sections)
            return true;
        return Limit.Split(' ').Any(path => SectionLimit.Includes(sections, path))
            || sections.Split(' ').Any(path => SectionLimit.Includes(Limit, path));
    }
}
