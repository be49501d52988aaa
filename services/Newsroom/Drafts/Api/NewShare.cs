namespace Broadsheet.Newsroom.Drafts.Api;

/// <summary>The terms of a share link.</summary>
/// <param name="Hours">
/// Its lifetime, up to <see cref="MaxHours"/>; by default <see cref="DefaultHours"/>.
/// </param>
internal sealed record NewShare(double Hours = NewShare.DefaultHours)
{
    public const int DefaultHours = 72;
    public const int MaxHours = 30 * 24;
}
