namespace Broadsheet.Social.Posts;

/// <summary>The next thing to do for a post.</summary>
internal enum PostStep
{
    Rest,
    OfferReplacement,
    AwaitPage,
    Create,
    Reply,
    Edit,
    Replace,
    Delete,
    LookUp,
    AskPerson,
}
