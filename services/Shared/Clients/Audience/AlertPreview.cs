namespace Broadsheet.Clients.Audience;

/// <summary>The notification that an article would get now.</summary>
/// <param name="Devices">The devices that want it and do not have it. Some may have reached their daily limit.</param>
/// <param name="IsSent">Whether it has gone out. Only a marking as breaking news then sends it to further devices.</param>
/// <param name="Title">Its usual title; null if the article cannot have a notification.</param>
/// <param name="Text">Its usual text.</param>
public sealed record AlertPreview(long Devices, bool IsSent, string? Title, string? Text);
