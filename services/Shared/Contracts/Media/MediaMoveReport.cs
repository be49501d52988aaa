namespace Broadsheet.Contracts;

/// <summary>The result of one step of moving pictures to S3.</summary>
/// <param name="Pictures">Number of pictures that this step moved.</param>
/// <param name="Bytes">Total size of the moved pictures in bytes, including their scaled copies.</param>
/// <param name="Damaged">Ids of pictures that stay, because their master cannot be read.</param>
/// <param name="Next">The parameter <c>after</c> of the next step; absent after the last.</param>
public sealed record MediaMoveReport(int Pictures, long Bytes, IReadOnlyList<string> Damaged, string? Next = null);
