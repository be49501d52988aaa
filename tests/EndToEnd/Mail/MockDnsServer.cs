using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Text;

namespace Broadsheet.Tests.EndToEnd.Mail;

/// <summary>A DNS server on loopback that knows only the TXT records of a test (RFC 1035, section 4).</summary>
public sealed class MockDnsServer : IDisposable
{
    private const int HeaderLength = 12;

    private readonly UdpClient socket = new(new IPEndPoint(IPAddress.Loopback, 0));

    public MockDnsServer() => _ = ServeAsync();

    /// <summary>The value of <c>Newsroom__DnsServer</c>.</summary>
    public string Address => $"{socket.Client.LocalEndPoint}";

    /// <summary>The records by name. A name with null makes the server fail.</summary>
    public ConcurrentDictionary<string, string[]?> Records { get; } = new();

    /// <summary>The names that were asked for.</summary>
    public ConcurrentQueue<string> Questions { get; } = [];

    /// <inheritdoc />
    public void Dispose() => socket.Dispose();

    private async Task ServeAsync()
    {
        while (true)
        {
            var query = await socket.ReceiveAsync();
            await socket.SendAsync(Answer(query.Buffer), query.RemoteEndPoint);
        }
    }

    private byte[] Answer(byte[] query)
    {
        var (labels, at) = (new List<string>(), HeaderLength);
        for (; query[at] > 0; at += query[at] + 1)
            labels.Add(Encoding.ASCII.GetString(query, at + 1, query[at]));
        var name = string.Join('.', labels);
        Questions.Enqueue(name);
        const byte Success = 0x80,
            ServerFailure = 0x82,
            NoSuchName = 0x83;
        var code =
            !Records.TryGetValue(name, out var records) ? NoSuchName
            : records is null ? ServerFailure
            : Success;
        records ??= [];
        byte[] header = [query[0], query[1], 0x81, code, 0, 1, 0, (byte)records.Length, 0, 0, 0, 0];
        // The question ends with the empty label, its type and its class.
        return [.. header, .. query[HeaderLength..(at + 5)], .. records.SelectMany(Encode)];
    }

    private static byte[] Encode(string record)
    {
        byte[] data =
        [
            .. Encoding.ASCII.GetBytes(record).Chunk(255).SelectMany(part => part.Prepend((byte)part.Length)),
        ];
        // A pointer to the question's name, type TXT, class IN, and an hour to live.
        return [0xC0, HeaderLength, 0, 16, 0, 1, 0, 0, 14, 16, (byte)(data.Length >> 8), (byte)data.Length, .. data];
    }
}
