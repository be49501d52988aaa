using Broadsheet.S3;

namespace Broadsheet.Commands.Backup.Targets;

/// <summary>The objects below a prefix of an S3 bucket. Every failure is a <see cref="CommandException"/>.</summary>
internal sealed class S3Target(S3Settings settings) : IBackupTarget
{
    private readonly S3Bucket bucket = new(settings, TimeSpan.FromSeconds(30), slowestBytesPerSecond: 20_000);
    private TargetLease? lease;

    public bool IsRemote => true;

    public string Locate(string name) => settings.Location + name;

    public Task<byte[]?> ReadAsync(string name, CancellationToken cancellation) =>
        TranslateAsync(bucket.ReadAsync(name, cancellation));

    public Task WriteAsync(string name, byte[] content, CancellationToken cancellation)
    {
        lease?.Require();
        return TranslateAsync(bucket.WriteAsync(name, content, cancellation));
    }

    public Task DeleteAsync(string name, CancellationToken cancellation)
    {
        lease?.Require();
        return TranslateAsync(bucket.DeleteAsync(name, cancellation));
    }

    public async Task<List<TargetFile>> ListAsync(string folder, CancellationToken cancellation) =>
        (await TranslateAsync(bucket.ListAsync(folder + "/", cancellation))).ConvertAll(entry => new TargetFile(
            entry.Name,
            entry.Size,
            entry.WrittenAt
        ));

    public async Task<IAsyncDisposable> LockAsync(CancellationToken cancellation) =>
        lease = await TargetLease.AcquireAsync(this, TimeProvider.System, cancellation);

    private static async Task<T> TranslateAsync<T>(Task<T> request)
    {
        await TranslateAsync((Task)request);
        return await request;
    }

    private static async Task TranslateAsync(Task request)
    {
        try
        {
            await request;
        }
        catch (S3Exception exception)
        {
            throw new CommandException(exception.Message);
        }
    }
}
