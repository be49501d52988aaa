using Broadsheet.Hosting.Followers;

namespace Broadsheet.Social.Sending;

/// <summary>Makes the social posts of changed articles due.</summary>
internal sealed class MarkPostsDue(SocialFollower follower) : ArticleConsumer(follower);
