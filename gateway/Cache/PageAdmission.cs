namespace Broadsheet.Gateway.Cache;

/// <summary>
/// Lets uncached pages enter the thread pool's queue one at a time. In the all-in-one process they share it with
/// editors' requests, each step of which then finds one page ahead of it and not a crawler's dozens.
/// </summary>
internal sealed class PageAdmission : IDisposable
{
    private readonly SemaphoreSlim turn = new(1);

    public async Task WaitAsync()
    {
        await turn.WaitAsync();
        await Task.Yield();
        turn.Release();
    }

    /// <inheritdoc />
    public void Dispose() => turn.Dispose();
}
