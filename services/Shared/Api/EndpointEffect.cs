namespace Broadsheet.Api;

/// <summary>The effect that a changing request has on readers.</summary>
public enum EndpointEffect
{
    /// <summary>It can change what readers see, so a key whose work is all reviewed is rejected.</summary>
    Public,

    /// <summary>It changes only unpublished material, submits to the review policy, or kills.</summary>
    Private,
}
