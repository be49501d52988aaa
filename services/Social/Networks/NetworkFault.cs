namespace Broadsheet.Social.Networks;

/// <summary>The kinds of failure, by what the sender has to do next.</summary>
internal enum NetworkFault
{
    /// <summary>The network has declined this request.</summary>
    Rejected,

    /// <summary>No post was made, and other requests would fail too.</summary>
    Unavailable,

    /// <summary>The request may have taken effect, or may still.</summary>
    Unknown,

    /// <summary>The post does not exist.</summary>
    Missing,

    /// <summary>The post can only be edited.</summary>
    Undeletable,
}
