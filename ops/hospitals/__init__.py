"""Simulated French hospitals, for the demonstration and the tests. The same seed gives the same bytes.

    catalogue, hazards   exams with their reports, and hazards, in several wordings
    styles               how each hospital's systems write
    stories              the true story of each patient and exam
    segments, traffic    the HL7 messages that an ordinary story causes
    laboratory           blood tests, and their messages
    surroundings         all else that a hospital sends: results, documents and other patients
    dangers              messages that report a dangerous change
    messages             minimal messages, for tests that choose each field
    mllp                 their transport

Patients and doctors are fictitious. The clinical texts are model-written, and are no medical reference.
Nothing here may be derived from Vigie's own word lists, or the tests would only compare those with
themselves.
"""
