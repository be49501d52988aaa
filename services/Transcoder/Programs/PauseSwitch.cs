namespace Broadsheet.Transcoder.Programs;

/// <summary>Stops and continues the programs of one conversion, which so loses none of its work.</summary>
internal sealed class PauseSwitch
{
    private readonly Lock gate = new();
    private TextWriter? supervisor;
    private bool isPaused;

    /// <summary>Whether it was ever paused, and so has not had all of its time limit.</summary>
    public bool WasUsed { get; private set; }

    public void SetPaused(bool pauses)
    {
        lock (gate)
        {
            isPaused = pauses;
            WasUsed |= pauses;
            SendSignal();
        }
    }

    /// <summary>Connects the input of the present program's supervisor; null when that has ended.</summary>
    public void Connect(TextWriter? input)
    {
        lock (gate)
        {
            supervisor = input;
            if (isPaused)
                SendSignal();
        }
    }

    private void SendSignal()
    {
        try
        {
            supervisor?.Write(isPaused ? "STOP\n" : "CONT\n");
        }
        catch (IOException)
        {
            // The program has just ended.
        }
    }
}
