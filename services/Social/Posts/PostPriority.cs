namespace Broadsheet.Social.Posts;

/// <summary>The order of an account's work.</summary>
internal enum PostPriority
{
    Removal,
    Correction,
    News,
}
